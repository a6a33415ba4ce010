package dev.fusebox.lab.sim.network;

import dev.fusebox.core.message.Message;

/** Models how a lossy link carries messages. */
public sealed interface LinkModel permits DatagramLinks, StreamLinks {
    /** Sends a message on the sender's current connection. */
    void send(Link link, Message message);

    /** Handles a retransmission timeout on the connection. */
    void retransmit(Link link, long connection);

    /** Sends a part of a probe, which uses its own connection. */
    void send(Link link, ProbePacket segment);

    /** Returns whether a connection must be established before a probe query is sent. */
    boolean handshakes();
}
