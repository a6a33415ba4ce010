package dev.fusebox.operator.health.input;

/** What a pod's {@code fusebox-run} does for one group. With several in a pod, the first of these values counts. */
public enum Supervisor {
    /** A process of its command may run. */
    RUNNING,
    /** No command runs, and it does not wait for an epoch yet. */
    PAUSED,
    /** No command runs, and it waits for an epoch. */
    WAITING,
    /** It has ended, and so has its command. */
    ENDED,
    /** The pod has one, but it has not reported to the agent's current session. */
    EXPECTED,
    /** The pod has none, or its agent or {@code fusebox-run} is of a release that reports nothing. */
    NONE
}
