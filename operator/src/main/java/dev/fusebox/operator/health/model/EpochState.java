package dev.fusebox.operator.health.model;

/**
 * Says which epoch a group is in, and how that epoch stands. The operator writes each change of this pair to the
 * group's status at once, because its next leader continues from there.
 *
 * @param epoch the epoch's number, which is never used twice; 0 before the first
 * @param fuse whether the epoch is forming, intact, or has been ended by a failure, or whether there is none
 */
public record EpochState(long epoch, Fuse fuse) {}
