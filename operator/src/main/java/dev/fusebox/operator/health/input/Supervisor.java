package dev.fusebox.operator.health.input;

/**
 * The state of a pod's supervisor, as far as the operator knows it. The operator begins the next epoch only when the
 * supervisors wait for it, so that old and new commands never run at once.
 *
 * <p>The order of the constants matters: when a pod has several supervisors for one group, the state that is declared
 * first counts, so that a running command is never overlooked.
 */
public enum Supervisor {
    /** A process of the command may run. */
    RUNNING,
    /** No command runs, and the supervisor does not ask for an epoch yet, as in a back-off after repeated failures. */
    PAUSED,
    /** No command runs, and the supervisor waits for an epoch. */
    WAITING,
    /** The supervisor has ended, and so has its command. */
    ENDED,
    /** The pod has a supervisor, which has not reported since the pod's agent last started. */
    EXPECTED,
    /** The pod has no supervisor, or its agent has never connected to this leader. */
    NONE
}
