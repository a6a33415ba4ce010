package dev.fusebox.lab.sim.network;

import dev.fusebox.lab.sim.engine.EventKind;

/**
 * A part of a probe in flight.
 *
 * @param kind the event that its arrival causes
 * @param number the probe's call number
 * @param deadlineNanos when the connection ends; nothing is sent from then on
 * @param timeoutNanos the retransmission timeout
 */
public record ProbePacket(EventKind kind, long number, Object content, long deadlineNanos, long timeoutNanos) {
    /** Creates a segment for its first transmission. */
    public static ProbePacket of(EventKind kind, long number, Object content, long deadlineNanos) {
        return new ProbePacket(kind, number, content, deadlineNanos, StreamLinks.TIMEOUT_NANOS);
    }

    ProbePacket withBackoff() {
        return new ProbePacket(kind, number, content, deadlineNanos, 2 * timeoutNanos);
    }
}
