package dev.fusebox.operator.rules;

/**
 * Where a member is in the start of its application.
 *
 * @param crashLoop whether its container has restarted three times without having worked in between
 */
public record Startup(Phase phase, boolean crashLoop) {
    /** A member whose start is over. */
    public static final Startup DONE = new Startup(Phase.DONE, false);

    /** The phases. A member is healthy only in the first. */
    public enum Phase {
        /** The container has started, and the check has passed if there is one. */
        DONE,
        /** The member is starting, and init containers run or its startup probe has time. */
        PROTECTED,
        /** The member is starting, and has only patienceSeconds. */
        UNPROTECTED,
        /** The pod fits no node, has lost its node while starting, or waits for the kubelet after an error. */
        DOWN,
        /** The check had passed in this run, and has not since the agent restarted. That agent reports no failure. */
        FAILS_CHECK
    }

    /** Returns whether the start is under way. */
    public boolean isStarting() {
        return phase == Phase.PROTECTED || phase == Phase.UNPROTECTED;
    }
}
