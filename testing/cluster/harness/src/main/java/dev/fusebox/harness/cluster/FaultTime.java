package dev.fusebox.harness.cluster;

/**
 * The time of a fault or another change to the cluster, on the monotonic clock.
 *
 * @param atNanos just before it took effect
 * @param doneNanos just after
 */
public record FaultTime(long atNanos, long doneNanos) {}
