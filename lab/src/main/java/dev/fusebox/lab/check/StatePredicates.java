package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseState;

/** Answers questions about the global state: which members are unreachable, notified or missed. */
final class StatePredicates {
    private final InternedValues interned;
    private final ModelStreams streams;

    StatePredicates(InternedValues interned, ModelStreams streams) {
        this.interned = interned;
        this.streams = streams;
    }

    /**
     * Returns whether i may find j unreachable. Detection is eventually perfect: a member that no peer can reach is
     * found unreachable by every member that is intact and not in doubt.
     */
    boolean findsUnreachable(GroupState w, int i, int j) {
        FuseTableFacts f = interned.facts(w, i);
        if (!w.up[i] || !f.is(FuseState.INTACT) || f.inDoubt()) {
            return false;
        }
        for (int k = 0; k < w.members; k++) {
            if (k != j && streams.connected(w, k, j)) {
                return false;
            }
        }
        return true;
    }

    boolean isolated(GroupState w, int i) {
        for (int k = 0; k < w.members; k++) {
            if (k != i && streams.connected(w, i, k)) {
                return false;
            }
        }
        return interned.facts(w, i).is(FuseState.INTACT);
    }

    /** Returns the epochs that are held by running members which know that member i acknowledged them. */
    int missedBy(GroupState w, int i) {
        int missed = 0;
        for (int k = 0; k < w.members; k++) {
            FuseTableFacts f = interned.facts(w, k);
            if (w.up[k] && f.holds(f.epoch()) && f.inForce() && (f.acknowledged() >> i & 1) != 0) {
                missed |= EpochBits.of(f.epoch());
            }
        }
        return missed;
    }

    boolean anyNotified(GroupState w, int e) {
        for (int notified : w.notified) {
            if (EpochBits.has(notified, e)) {
                return true;
            }
        }
        return false;
    }

    boolean allOthersNotified(GroupState w, int i, long e) {
        for (int k = 0; k < w.members; k++) {
            if (k != i && !EpochBits.has(w.notified[k], e)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns whether epoch e has burnt, or must burn, while a running member still holds it. A member that is still
     * forming and reaches no notified member does not count: it never reported the epoch as intact, and may wait.
     */
    boolean notificationPending(GroupState w, int e) {
        boolean burnt = EpochBits.has(w.mustBurn, e);
        boolean held = false;
        for (int i = 0; i < w.members; i++) {
            burnt |= w.up[i] && EpochBits.has(w.notified[i], e);
            FuseTableFacts f = interned.facts(w, i);
            held |= w.up[i] && f.holds(e) && (!f.is(FuseState.FORMING) || reachesNotifiedMember(w, i, e));
        }
        return burnt && held;
    }

    private boolean reachesNotifiedMember(GroupState w, int i, int e) {
        for (int k = 0; k < w.members; k++) {
            if (k != i && EpochBits.has(w.notified[k], e) && streams.connected(w, i, k)) {
                return true;
            }
        }
        return false;
    }
}
