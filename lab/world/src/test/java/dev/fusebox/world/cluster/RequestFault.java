package dev.fusebox.world.cluster;

/** What can go wrong with one request of a repair, or with the replica that sends it. */
public enum RequestFault {
    NONE,
    REQUEST_LOST,
    REPLY_LOST,
    SERVER_ERROR,
    THROTTLED,
    STALE_READ,
    /** The process crashes, and its kubelet starts it again. */
    CRASH_BEFORE,
    CRASH_AFTER,
    /** The replica's node is lost, and the other replica goes on. */
    LOST_BEFORE,
    LOST_AFTER,
    /** The process stands still for two minutes, in which the other replica leads. */
    PAUSE_BEFORE,
    PAUSE_AFTER
}
