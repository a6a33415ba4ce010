package dev.fusebox.harness.cluster;

/**
 * When something was done to the cluster, on the monotonic clock.
 *
 * @param atNanos just before it took effect
 * @param doneNanos just after
 */
public record FaultTime(long atNanos, long doneNanos) {}
