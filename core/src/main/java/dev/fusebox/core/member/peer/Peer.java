package dev.fusebox.core.member.peer;

import dev.fusebox.core.link.Backoff;
import dev.fusebox.core.link.ReliableLink;
import dev.fusebox.core.message.Message.Payload;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;

/** The state of one peer, shared by all groups: stream, session, reliable link, heartbeats, round trip. */
public final class Peer {
    /** The state of the stream with the peer. */
    enum Stream {
        CLOSED,
        DIALING,
        /** Connected; messages are dropped until the peer's Hello arrives. */
        OPEN,
        /** The handshake is complete. */
        GREETED
    }

    final MemberId id;
    final ReliableLink<Payload> link = new ReliableLink<>();
    final Backoff dialBackoff = new Backoff();
    final HeartbeatSchedule heartbeats = new HeartbeatSchedule();

    /** Id of this end of the link; {@code otherLinkId} is the id in the peer's last Hello. */
    final long linkId;

    long otherLinkId;
    String address;
    Stream stream = Stream.CLOSED;

    /** Number of failed dials since a stream last opened. */
    int failedDials;

    Optional<Session> session = Optional.empty();

    /** The peer's latest incarnation. Included in statements about the peer, for agents that still use it. */
    long incarnation;

    /** When the last message arrived on the stream. */
    long receivedNanos;

    /** When the peer last answered a probe on another connection. */
    long answeredNanos = Long.MIN_VALUE / 2;

    /** Since when a heartbeat or an acknowledgement has been expected on the stream. */
    long expectedSinceNanos = Nanos.NEVER;

    long streamSinceNanos;
    long dialAtNanos;
    long heartbeatSequence;
    long listSentNanos;

    /** The highest sequence number of the peer's epoch lists in this session. */
    long lastListSequence;

    /** Nonce of the last connect probe. */
    long connectProbeNonce;

    long connectProbeSentNanos;
    int rttSamples;
    long roundTripNanos;

    Peer(MemberId id, String address, long linkId, long heartbeatSequence, long nowNanos) {
        this.id = id;
        this.linkId = linkId;
        this.heartbeatSequence = heartbeatSequence;
        this.address = address;
        this.receivedNanos = nowNanos;
        this.dialAtNanos = nowNanos;
        this.listSentNanos = nowNanos - Nanos.ofMillis(10_000);
    }

    public MemberId id() {
        return id;
    }

    /** Returns the peer's latest incarnation. */
    public long incarnation() {
        return incarnation;
    }

    /** Returns whether a stream is open and its handshake is complete. */
    public boolean greeted() {
        return stream == Stream.GREETED;
    }

    /** Returns whether dials keep failing. The peer's port may be closed or used by another process. */
    public boolean cannotConnect() {
        return failedDials > 1;
    }

    /** Returns the session from the peer's last Hello. */
    public Optional<Session> session() {
        return session;
    }

    /** Returns when this member last sent its epoch list to the peer. */
    public long listSentNanos() {
        return listSentNanos;
    }

    /** Returns the round-trip time; 0 if it was never measured. */
    public long roundTripNanos() {
        return roundTripNanos;
    }

    /** Returns whether the peer has acknowledged all reliable messages, or is not connected. */
    public boolean settled() {
        return !greeted() || !link.hasUnacknowledged();
    }

    /**
     * Adds a round-trip sample. The estimate falls at once and rises slowly, so that it reflects the network and not
     * this member's own load.
     */
    void roundTrip(long sampleNanos) {
        boolean shorter = roundTripNanos == 0 || sampleNanos < roundTripNanos;
        roundTripNanos = shorter ? sampleNanos : roundTripNanos + (sampleNanos - roundTripNanos) / 8;
    }
}
