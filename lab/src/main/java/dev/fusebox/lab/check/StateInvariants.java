package dev.fusebox.lab.check;

import dev.fusebox.core.fuse.FuseState;

/** The invariants of every state. {@link EffectExecutor} checks the invariants of single effects. */
final class StateInvariants {
    private StateInvariants() {}

    /** Returns the first violated invariant, or an empty string. */
    static String brokenIn(GroupState w, InternedValues interned) {
        for (int i = 0; i < w.members; i++) {
            FuseTableFacts f = interned.facts(w, i);
            if (!w.up[i] || !f.inForce()) {
                continue;
            }
            boolean notified = EpochBits.has(w.notified[i], f.epoch());
            if (notified && !f.is(FuseState.BURNT)) {
                return "an epoch that burnt is in force again";
            }
            if (f.is(FuseState.BURNT) && !f.causeKnown()) {
                return "who asks late is not told why";
            }
            if (f.is(FuseState.BURNT) && w.noBurnCause) {
                return "burnt without a cause";
            }
            if (w.late[i] && f.is(FuseState.INTACT) && !f.inDoubt()) {
                return "says that all is well, having slept while all others were told";
            }
            for (int shown : f.shown()) {
                if ((shown & w.notified[i]) != 0) {
                    return "shows an epoch after it was told of its burn";
                }
            }
        }
        return "";
    }
}
