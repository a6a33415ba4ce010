package dev.fusebox.operator.health.model;

/** The epoch and its fuse. A change of either is written to the status at once. */
public record EpochState(long epoch, Fuse fuse) {}
