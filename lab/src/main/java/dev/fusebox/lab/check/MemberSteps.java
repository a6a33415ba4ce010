package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.lab.check.ModelStep.Kind;

/** Generates the fault-free steps of a running member: rosters, timers, and verdicts about peers and itself. */
final class MemberSteps {
    private final SearchBounds bounds;
    private final InternedValues interned;
    private final StatePredicates predicates;

    MemberSteps(SearchBounds bounds, InternedValues interned, StatePredicates predicates) {
        this.bounds = bounds;
        this.interned = interned;
        this.predicates = predicates;
    }

    void ofMember(StateExpansion expansion, int i) {
        GroupState w = expansion.world();
        FuseTableFacts f = interned.facts(w, i);
        rosters(expansion, i, f);
        int e = f.epoch();
        if (!f.inForce() || f.is(FuseState.BURNT)) {
            return;
        }
        expansion.input(ModelStep.of(Kind.WAKE, i, i, 0), new FuseTableInput.TimerFired());
        if (f.inDoubt()) {
            expansion.input(ModelStep.of(Kind.PATIENCE, i, i, e), new FuseTableInput.DoubtTimedOut(e));
        }
        if (predicates.isolated(w, i)) {
            expansion.cause(ModelStep.of(Kind.ISOLATION, i, i, e), new FuseTableInput.Burn(e));
        }
    }

    /** Delivers the roster of any later epoch. Epoch 2 exists only after a member was notified that epoch 1 burnt. */
    private void rosters(StateExpansion expansion, int i, FuseTableFacts f) {
        for (int e = 1; e <= bounds.epochs(); e++) {
            if (f.epoch() < e && (e == 1 || predicates.anyNotified(expansion.world(), e - 1))) {
                expansion.input(ModelStep.of(Kind.ROSTER, i, i, e), new FuseTableInput.RosterReceived(e));
            }
        }
    }

    /** Generates the step in which member i finds j unreachable, if that step is enabled. */
    void verdicts(StateExpansion expansion, int i, int j) {
        GroupState w = expansion.world();
        FuseTableFacts f = interned.facts(w, i);
        if (predicates.findsUnreachable(w, i, j) && f.holds(f.epoch())) {
            expansion.cause(ModelStep.of(Kind.VERDICT, i, j, f.epoch()), new FuseTableInput.Burn(f.epoch()));
        }
    }
}
