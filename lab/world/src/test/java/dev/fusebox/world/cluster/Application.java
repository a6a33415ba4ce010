package dev.fusebox.world.cluster;

/** The application's container of one pod, and what its kubelet does with it. */
interface Application {
    int FIRST_BACKOFF_SECONDS = 10;
    int LONGEST_BACKOFF_SECONDS = 300;

    /** Starts the container, after the agent's. */
    void start();

    boolean runs();

    /** Returns how often the container has started. */
    int starts();

    /** Kills the container, which its kubelet starts again after a back-off. */
    void crash();

    /** Kills the container together with its pod. */
    void kill();

    void setFrozen(boolean now);

    /** Begins the termination of the pod. */
    void terminate();

    /** Returns whether the kubelet may remove the terminating pod. */
    boolean hasTerminated();
}
