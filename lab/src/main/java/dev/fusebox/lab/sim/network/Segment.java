package dev.fusebox.lab.sim.network;

import dev.fusebox.lab.sim.engine.EventKind;

/**
 * A part of a probe on its way.
 *
 * @param kind what arrives
 * @param number its call
 * @param deadlineNanos by when the connection has ended: nothing is sent from then on
 * @param timeoutNanos after so long it is sent again, if it was lost
 */
public record Segment(EventKind kind, long number, Object content, long deadlineNanos, long timeoutNanos) {
    /** One that is sent for the first time. */
    public static Segment of(EventKind kind, long number, Object content, long deadlineNanos) {
        return new Segment(kind, number, content, deadlineNanos, StreamLinks.TIMEOUT_NANOS);
    }

    Segment withBackoff() {
        return new Segment(kind, number, content, deadlineNanos, 2 * timeoutNanos);
    }
}
