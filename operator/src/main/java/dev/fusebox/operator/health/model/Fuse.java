package dev.fusebox.operator.health.model;

/**
 * The state of a group's current epoch, as the operator knows it. Like an electrical fuse, it burns at the first
 * failure of any member, and stays burnt. The group then needs a new epoch, with a new fuse.
 */
public enum Fuse {
    /** No epoch has begun, or the operator has dropped the last one without a failure, as when all its members left. */
    NONE,
    /** The epoch has begun, and its members are connecting to each other. */
    FORMING,
    /** The members watch each other, and none has failed. */
    INTACT,
    /** A failure has ended the epoch. A member's planned exit can count as one, as under {@code onLeave: Burn}. */
    BURNT
}
