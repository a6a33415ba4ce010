package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.fuse.FuseEffect;
import dev.fusebox.core.fuse.FuseTable;
import dev.fusebox.core.fuse.PersistedEpochs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the values that a {@link GroupState} refers to by number: fuse tables, disks and message queues. Caches the
 * facts of each table and the result of each input. Not thread-safe.
 */
final class InternedValues {
    private final SearchBounds bounds;
    private final FuseTableRules rules;
    private final Interner<FuseTable> tables = new Interner<>();
    private final Interner<PersistedEpochs> disks = new Interner<>();
    private final Interner<List<InFlightMessage>> queues = new Interner<>();
    private final Map<TransitionKey, Answer> answers = new HashMap<>();
    private final List<FuseTableFacts> facts = new ArrayList<>();

    private record TransitionKey(int member, int table, FuseTableInput input) {}

    /** The number of the table after an input, and the effects to apply. */
    record Answer(char table, List<FuseEffect> effects) {}

    InternedValues(SearchBounds bounds, FuseTableRules rules) {
        this.bounds = bounds;
        this.rules = rules;
        queues.number(List.of());
    }

    /** Gives member i an empty table and an empty disk. */
    void initialize(GroupState w, int i) {
        FuseTable empty = rules.empty(ModelGroup.member(i));
        w.table[i] = number(empty);
        w.disk[i] = number(empty.persisted());
    }

    /** Returns the facts of member i's table. */
    FuseTableFacts facts(GroupState w, int i) {
        return facts.get(w.table[i]);
    }

    PersistedEpochs disk(GroupState w, int i) {
        return disks.value(w.disk[i]);
    }

    /** Returns the epochs that are burnt on member i's disk. */
    int burntOnDisk(GroupState w, int i) {
        return EpochBits.burnt(disk(w, i));
    }

    /** Returns the messages in flight from i to j, oldest first. */
    List<InFlightMessage> queue(GroupState w, int i, int j) {
        return queues.value(w.queue[i][j]);
    }

    Answer ask(GroupState w, int i, FuseTableInput input) {
        return answers.computeIfAbsent(new TransitionKey(i, w.table[i], input), asked -> {
            FuseTableRules.Outcome outcome = rules.apply(ModelGroup.member(i), tables.value(asked.table()), input);
            return new Answer(number(outcome.after()), outcome.effects());
        });
    }

    /** Returns the advertisement that member i would send to j now. */
    EpochAdvertisement show(GroupState w, int i, int j, long nonce) {
        return rules.show(tables.value(w.table[i]), ModelGroup.member(j), true, nonce);
    }

    char number(PersistedEpochs kept) {
        return disks.number(kept);
    }

    char number(List<InFlightMessage> queue) {
        return queues.number(List.copyOf(queue));
    }

    private char number(FuseTable table) {
        char number = tables.number(table);
        if (number == facts.size()) {
            facts.add(FuseTableFacts.of(table, rules, bounds));
        }
        return number;
    }
}
