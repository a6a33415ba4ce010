package dev.fusebox.lab.sim.network;

import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.EventKind;

/**
 * Messages on TCP connections: nothing is lost or reordered, but a lost segment holds up all that follows until it is sent again, after
 * 200 ms and twice as long each time (RFC 6298 with Linux' minimum). Acknowledgements get lost as well: where none has come for that
 * long, the connection sends nothing new, so that a loss in one direction silences both.
 */
public final class StreamLinks implements LinkModel {
    /** Linux' minimum. */
    public static final long TIMEOUT_NANOS = 200_000_000L;

    /** Linux' maximum. */
    static final long MAX_TIMEOUT_NANOS = 120_000_000_000L;

    /** So many messages wait behind a lost segment at most: an agent's own queues are full by then. */
    public static final int MAX_STALLED = 2_048;

    private final NetworkMedium medium;
    private int mostStalled;
    private long overflows;

    /** Over that network. */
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
    public void send(Link link, Segment segment) {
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

    /** The most messages that ever waited on one link. */
    public int mostStalled() {
        return mostStalled;
    }

    /** Messages that found the queue full. */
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
