package dev.fusebox.lab.sim.network;

import dev.fusebox.core.message.Message;
import dev.fusebox.lab.sim.engine.EventKind;

/** Sends each message as a datagram: a lost message is not retransmitted. */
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

    /** Sends the Hello with retries, as part of the handshake, because no other message can follow without it. */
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
        // Datagrams are never retransmitted.
    }

    @Override
    public void send(Link link, ProbePacket segment) {
        if (medium.nowNanos() < segment.deadlineNanos()) {
            medium.sendDatagram(link, segment.kind(), segment.number(), segment.content());
        }
    }

    @Override
    public boolean handshakes() {
        return false;
    }
}
