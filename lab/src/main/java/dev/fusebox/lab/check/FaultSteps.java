package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.PersistedEpochs;
import dev.fusebox.lab.check.GroupState.FaultKind;
import dev.fusebox.lab.check.ModelStep.Kind;
import java.util.Arrays;
import java.util.List;

/** Generates the fault steps, which may occur but never have to, within the bounds. */
final class FaultSteps {
    private static final PersistedEpochs NOTHING = new PersistedEpochs(List.of(), List.of());

    private final SearchBounds bounds;
    private final InternedValues interned;
    private final ModelStreams streams;
    private final StatePredicates predicates;

    FaultSteps(SearchBounds bounds, InternedValues interned, ModelStreams streams, StatePredicates predicates) {
        this.bounds = bounds;
        this.interned = interned;
        this.streams = streams;
        this.predicates = predicates;
    }

    /** Generates the faults of the running member i. */
    void ofMember(StateExpansion expansion, int i) {
        GroupState w = expansion.world();
        FuseTableFacts f = interned.facts(w, i);
        int e = f.epoch();
        boolean burnt = f.is(FuseState.BURNT);
        if (f.inForce() && !burnt && w.left(FaultKind.SIGNAL, bounds)) {
            expansion.cause(ModelStep.of(Kind.SIGNAL, i, i, e), using(w, FaultKind.SIGNAL), new FuseTableInput.Burn(e));
        }
        if (f.inForce() && !burnt && w.left(FaultKind.STALL, bounds)) {
            GroupState next = using(w, FaultKind.STALL);
            next.late[i] = predicates.allOthersNotified(w, i, e);
            expansion.input(ModelStep.of(Kind.STALL, i, i, e), next, new FuseTableInput.Stalled(next.nextNonce(i)));
        }
        if (burnt && w.left(FaultKind.REMOVAL, bounds)) {
            expansion.input(
                    ModelStep.of(Kind.REMOVAL, i, i, e),
                    using(w, FaultKind.REMOVAL),
                    new FuseTableInput.GroupRemoved());
        }
        if (w.left(FaultKind.CRASH, bounds)) {
            GroupState next = w.copy();
            next.crash(i);
            expansion.done(ModelStep.of(Kind.CRASH, i, i, 0), next);
        }
    }

    /** Generates the restarts of the crashed member i, with and without its persisted state. */
    void restart(StateExpansion expansion, int i) {
        GroupState w = expansion.world();
        PersistedEpochs kept = interned.disk(w, i);
        GroupState next = w.copy();
        next.start(i, w.counter[i] + 1);
        next.notified[i] |= EpochBits.burnt(kept);
        next.late[i] = kept.epochs().stream()
                .anyMatch(k -> predicates.allOthersNotified(
                        w, i, k.roster().groupEpoch().epoch()));
        expansion.input(
                ModelStep.of(Kind.RESTART, i, i, 0), next, new FuseTableInput.Restarted(kept, next.nextNonce(i)));

        GroupState lost = w.copy();
        lost.start(i, 1);
        lost.notified[i] = 0;
        lost.mustBurn |= predicates.missedBy(w, i);
        Arrays.fill(lost.late, false);
        expansion.cause(
                ModelStep.of(Kind.RESTART_LOST, i, i, 0),
                lost,
                new FuseTableInput.Restarted(NOTHING, lost.nextNonce(i)));
    }

    /** Generates the faults of the link between members i and j. */
    void between(StateExpansion expansion, int i, int j) {
        GroupState w = expansion.world();
        if (!interned.queue(w, j, i).isEmpty()) {
            GroupState next = w.copy();
            streams.removeFirst(next, j, i);
            expansion.done(ModelStep.of(Kind.LOSS, i, j, 0), next);
        }
        boolean needless = streams.connected(w, i, j) && !streams.needsToAdvertise(w, i, j);
        if (needless && w.left(FaultKind.RENEWAL, bounds) && streams.inFlightCount(w) < bounds.inFlight()) {
            GroupState next = using(w, FaultKind.RENEWAL);
            streams.show(next, i, j);
            expansion.done(ModelStep.of(Kind.RENEWAL, i, j, 0), next);
        }
        if (i < j) {
            cut(expansion, i, j);
        }
    }

    private void cut(StateExpansion expansion, int i, int j) {
        GroupState w = expansion.world();
        if (w.cut[i][j]) {
            GroupState next = w.copy();
            next.cut(i, j, false);
            expansion.done(ModelStep.of(Kind.HEAL, i, j, 0), next);
        } else if (w.left(FaultKind.CUT, bounds)) {
            GroupState next = using(w, FaultKind.CUT);
            next.cut(i, j, true);
            expansion.done(ModelStep.of(Kind.CUT, i, j, 0), next);
        }
    }

    private static GroupState using(GroupState w, FaultKind use) {
        GroupState next = w.copy();
        next.use(use);
        return next;
    }
}
