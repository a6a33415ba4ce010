package dev.fusebox.lab.replay;

import java.util.OptionalLong;

/** One line of a trace. */
public sealed interface TraceLine {
    /** Returns the time as it was written, in milliseconds. */
    String millis();

    /** Returns the time in nanoseconds. */
    long atNanos();

    /** A heartbeat or a reply arrived. A missing sequence number means the next one. */
    record Beat(String millis, long atNanos, OptionalLong sequence) implements TraceLine {}

    /** A query for the suspicion level at this time. */
    record Level(String millis, long atNanos) implements TraceLine {}
}
