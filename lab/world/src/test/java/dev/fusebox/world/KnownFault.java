package dev.fusebox.world;

/** The causes for which tests are marked as {@link ExpectedFailures}. */
public enum KnownFault {
    /** Kubernetes shows a pod as unready until its killed agent's container has started again. */
    KILLED_AGENT_MAKES_POD_UNREADY,
    /** An unready pod's successor is ready on a node without a pod network, and the kubelet keeps undoing its mark. */
    SUCCESSOR_HAS_NO_NETWORK,
    /** Under the profile training, the job restarts on a broken node, even if a health checker has closed it. */
    TRAINING_MOVES_NO_POD,

    /**
     * A first failure restarts the job in place, which costs one load. Without Fusebox, the kubelet of a node with a
     * lost GPU refuses the new pod at once.
     */
    FIRST_RESTART_STAYS_ON_NODE,

    /** Without an operator, a crash costs four minutes: the old pods wait for two, and so do the new ones. */
    LATE_RESTART_WITHOUT_OPERATOR,
    /** A pod that is cut off exits and spends a retry, and each successor on its node first waits for the operator. */
    POD_WAITS_FOR_OPERATOR,
    /** Under the profile training, a restart waits for a stopped agent until that wakes. */
    RESTART_WAITS_FOR_AGENT,
    /** With both labels, a long stall ends a server, and its next start waits for the operator. The twin goes on. */
    SERVER_WAITS_FOR_OPERATOR,
    /** With both labels, a healthy server loads once more if its agents lose each other for 10 s or longer. */
    BLOCKED_PORT_RESTARTS_SERVER,
    /** A job works on a slow node for half an hour at least, and without a degraded link until a person drains it. */
    SLOW_NODE
}
