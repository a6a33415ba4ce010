package dev.fusebox.lab.sim.network;

import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.EventKind;

/** Each message for itself: what is lost is gone. */
public record DatagramLinks(NetworkMedium medium) implements LinkModel {
    private static final int HANDSHAKE_ATTEMPTS = 5;
    private static final long HANDSHAKE_RETRY_NANOS = 50_000_000L;

    @Override
    public void send(Link link, Message message) {
        if (message instanceof Message.Hello) {
            sendHello(link, message);
        } else {
            medium.sendDatagram(link, EventKind.MESSAGE, link.connection(), message);
        }
    }

    /** The first word belongs to the handshake: it is sent again until it gets through, or nothing would follow. */
    private void sendHello(Link link, Message hello) {
        for (int attempt = 0; attempt < HANDSHAKE_ATTEMPTS; attempt++) {
            if (!medium.lost(link)) {
                long at = medium.nowNanos() + attempt * HANDSHAKE_RETRY_NANOS + medium.delayNanos(link);
                medium.deliver(link, EventKind.MESSAGE, link.connection(), hello, at);
                return;
            }
        }
    }

    @Override
    public void retransmit(Link link, long connection) {
        // Nothing is ever sent again.
    }

    @Override
    public void send(Link link, Segment segment) {
        if (medium.nowNanos() < segment.deadlineNanos()) {
            medium.sendDatagram(link, segment.kind(), segment.number(), segment.content());
        }
    }

    @Override
    public boolean handshakes() {
        return false;
    }
}
