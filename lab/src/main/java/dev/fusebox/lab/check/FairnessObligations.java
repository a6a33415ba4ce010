package dev.fusebox.lab.check;

import dev.fusebox.lab.check.ModelStep.Kind;

/**
 * Computes the steps that cannot be postponed forever in a state: a timer fires, a needed advertisement is sent and
 * delivered, a burn arrives.
 */
final class FairnessObligations {
    private final InternedValues interned;
    private final ModelStreams streams;
    private final StatePredicates predicates;

    FairnessObligations(InternedValues interned, ModelStreams streams, StatePredicates predicates) {
        this.interned = interned;
        this.streams = streams;
        this.predicates = predicates;
    }

    /** Returns the owed steps as bits of {@link ModelStep#obligation}. */
    long in(GroupState w) {
        long owed = 0;
        for (int i = 0; i < w.members; i++) {
            if (w.up[i]) {
                owed |= by(w, i);
                for (int j = 0; j < w.members; j++) {
                    owed |= i == j ? 0 : between(w, i, j);
                }
            }
        }
        return owed;
    }

    private long by(GroupState w, int i) {
        FuseTableFacts f = interned.facts(w, i);
        return owe(f.inDoubt() && changes(w, i, new FuseTableInput.DoubtTimedOut(f.epoch())), Kind.PATIENCE, i, i)
                | owe(changes(w, i, new FuseTableInput.TimerFired()), Kind.WAKE, i, i)
                | owe(predicates.isolated(w, i), Kind.ISOLATION, i, i);
    }

    private long between(GroupState w, int i, int j) {
        return owe(streams.needsToAdvertise(w, i, j), Kind.SHOW, i, j)
                | owe(streams.deliverable(w, j, i), Kind.DELIVERY, i, j)
                | owe(streams.connected(w, j, i) && w.burns[j][i] != 0, Kind.BURN, i, j)
                | owe(predicates.findsUnreachable(w, i, j), Kind.VERDICT, i, j);
    }

    private boolean changes(GroupState w, int i, FuseTableInput input) {
        InternedValues.Answer answer = interned.ask(w, i, input);
        return answer.table() != w.table[i] || !answer.effects().isEmpty();
    }

    private static long owe(boolean due, Kind kind, int i, int j) {
        return due ? ModelStep.of(kind, i, j, 0).obligation() : 0;
    }
}
