package dev.fusebox.operator.rules;

/**
 * Where a member is in the start of its application.
 *
 * @param crashLoop whether one of its containers has restarted three times without having worked in between
 * @param miss why its check has never passed, once that is no longer explained by its start; otherwise empty
 */
public record Startup(Phase phase, boolean crashLoop, String miss) {
    /** A member whose start is over. */
    public static final Startup DONE = new Startup(Phase.DONE, false);

    public Startup(Phase phase, boolean crashLoop) {
        this(phase, crashLoop, "");
    }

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
        /**
         * The member has worked in this run, and fails a check that has not passed since its agent restarted or its
         * group was created. That agent reports no failure.
         */
        FAILS_CHECK,
        /** The pod has become ready, but its check has never passed, so the check may be wrong. */
        UNCHECKED,
        /** The member has started, and Kubernetes no longer shows it as ready. That alone calls for no repair. */
        UNREADY
    }

    /** Returns whether the start is under way. */
    public boolean isStarting() {
        return phase == Phase.PROTECTED || phase == Phase.UNPROTECTED;
    }
}
