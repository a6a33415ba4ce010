package dev.fusebox.world;

/** The causes for which tests are marked as {@link ExpectedFailures}. */
public enum KnownFault {
    /** Under the profile training, the job restarts on a broken node, even if a health checker has closed it. */
    TRAINING_MOVES_NO_POD,

    /** Without an operator, agents still burn and end the commands, but nothing starts them again. */
    NO_RESTART_WITHOUT_OPERATOR,
    /** A new pod that cannot reach the operator waits for it, and so its controller never replaces it. */
    POD_WAITS_FOR_OPERATOR,
    /** The job stays on a slow node until its repair. */
    SLOW_NODE
}
