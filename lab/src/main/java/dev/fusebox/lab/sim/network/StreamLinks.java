package dev.fusebox.lab.sim.network;

import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.EventKind;

/**
 * Models TCP: no message is lost or reordered, but a lost segment blocks all later ones until it is retransmitted. The
 * timeout starts at 200 ms and doubles (RFC 6298 with the Linux minimum). Acknowledgements are lost too. A connection
 * without an acknowledgement for one timeout sends nothing new, so loss in one direction silences both.
 */
public final class StreamLinks implements LinkModel {
    /** The minimum retransmission timeout of Linux. */
    public static final long TIMEOUT_NANOS = 200_000_000L;

    /** The maximum retransmission timeout of Linux. */
    static final long MAX_TIMEOUT_NANOS = 120_000_000_000L;

    /** The maximum number of messages queued behind a lost segment; an agent's own queues are full by then. */
    public static final int MAX_STALLED = 2_048;

    private final NetworkMedium medium;
    private int mostStalled;
    private long overflows;

    /** Creates streams over the given medium. */
    public StreamLinks(NetworkMedium medium) {
        this.medium = medium;
    }

    @Override
    public void send(Link link, Message message) {
        if (!link.stalling && medium.nowNanos() - link.unacknowledgedSinceNanos >= TIMEOUT_NANOS) {
            stall(link, true);
        }
        if (link.stalling) {
            if (link.stalled.size() >= MAX_STALLED) {
                overflows++;
                return;
            }
            link.stalled.add(message);
            mostStalled = Math.max(mostStalled, link.stalled.size());
        } else if (!transmit(link, message)) {
            link.stalled.add(message);
            stall(link, false);
        }
    }

    @Override
    public void retransmit(Link link, long connection) {
        if (link.connection() != connection || !link.stalling) {
            return;
        }
        if (!link.headArrived) {
            Message head = link.stalled.element();
            if (!medium.lost(link)) {
                medium.deliverInOrder(
                        link, EventKind.MESSAGE, connection, head, medium.nowNanos() + medium.delayNanos(link));
                link.stalled.remove();
                link.headArrived = true;
            }
        }
        if (!link.headArrived || medium.lost(back(link))) {
            link.timeoutNanos = Math.min(MAX_TIMEOUT_NANOS, 2 * link.timeoutNanos);
            medium.retransmitLater(link, link.timeoutNanos);
            return;
        }
        link.stalling = false;
        link.unacknowledgedSinceNanos = Long.MAX_VALUE;
        while (!link.stalled.isEmpty()) {
            if (!transmit(link, link.stalled.element())) {
                stall(link, false);
                return;
            }
            link.stalled.remove();
        }
    }

    @Override
    public void send(Link link, ProbePacket segment) {
        if (medium.nowNanos() >= segment.deadlineNanos()) {
            return;
        }
        if (!medium.send(link, segment.kind(), segment.number(), segment.content())) {
            medium.sendAgainLater(link, segment.withBackoff(), segment.timeoutNanos());
        }
    }

    @Override
    public boolean handshakes() {
        return true;
    }

    /** Returns the longest queue seen on any link. */
    public int mostStalled() {
        return mostStalled;
    }

    /** Returns the number of messages dropped because a queue was full. */
    public long overflows() {
        return overflows;
    }

    private boolean transmit(Link link, Message message) {
        if (medium.lost(link)) {
            return false;
        }
        medium.deliverInOrder(
                link, EventKind.MESSAGE, link.connection(), message, medium.nowNanos() + medium.delayNanos(link));
        if (!medium.lost(back(link))) {
            link.unacknowledgedSinceNanos = Long.MAX_VALUE;
        } else {
            link.unacknowledgedSinceNanos = Math.min(link.unacknowledgedSinceNanos, medium.nowNanos());
        }
        return true;
    }

    private void stall(Link link, boolean headArrived) {
        link.stalling = true;
        link.headArrived = headArrived;
        link.timeoutNanos = TIMEOUT_NANOS;
        medium.retransmitLater(link, TIMEOUT_NANOS);
    }

    private Link back(Link link) {
        return medium.link(link.to, link.from);
    }
}
