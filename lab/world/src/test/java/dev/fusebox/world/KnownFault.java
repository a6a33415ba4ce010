package dev.fusebox.world;

/** The causes for which tests are marked as {@link ExpectedFailures}. */
public enum KnownFault {
    /** Fusebox keeps no record of nodes, so a new pod lands on a spare that is still broken. */
    BROKEN_SPARE,
    /** A pod that its node cannot admit or start counts against no node, so its successors land there too. */
    NODE_STARTS_NO_POD,
    /** Each killed container and each hand-over spends one of the JobSet's three restarts, which never refill. */
    THREE_RESTARTS,
    /** After five failures, each further one is a hand-over without a pause, so an outage spends all restarts. */
    NO_PAUSE_IN_AN_OUTAGE,
    /** A restart for a hang has no suspect, so the job stays on the node, even if a health checker has closed it. */
    HANG_HAS_NO_SUSPECT,
    /** Both ends of a dead link blame the other, so the job stays on the node, even if a health checker has closed it. */
    LINK_HAS_NO_SUSPECT,
    /** Each eviction doubles the Job's back-off for good. */
    JOB_BACKOFF,
    /** Without a spare node, each failure of a flaky GPU brings a taint, an eviction and a wait for room. */
    EVICTS_WITHOUT_A_SPARE,
    /** One crash on a cordoned node brings an eviction, because a node that the job does not fit counts as room. */
    UNFIT_NODE_COUNTS_AS_ROOM,
    /** Two broken GPUs within six hours raise the same error, so a job without steps is given up as if it had a bug. */
    GPU_FAULTS_READ_ALIKE,
    /** Without an operator, agents still burn and end the commands, but nothing starts them again. */
    NO_RESTART_WITHOUT_OPERATOR,
    /** A new pod that cannot reach the operator waits for it, and so its controller never replaces it. */
    POD_WAITS_FOR_OPERATOR,
    /** The job stays on a slow node until its repair. */
    SLOW_NODE
}
