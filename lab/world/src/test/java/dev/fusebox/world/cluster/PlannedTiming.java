package dev.fusebox.world.cluster;

/** The upper limits from which each planned change draws its times. */
public final class PlannedTiming {
    /** From the application's SIGTERM until the request of the preStop hook reaches the agent. */
    public double hookSeconds = 0.8;

    /** From SIGTERM until an application without a supervisor has exited. */
    public double exitSeconds = 0.3;

    /** How long the operator's watches fall behind when a pod is evicted. */
    public double watchSeconds = 2;
}
