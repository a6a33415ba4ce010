package dev.fusebox.core.member.peer;

import dev.fusebox.core.link.Backoff;
import dev.fusebox.core.link.ReliableLink;
import dev.fusebox.core.message.Message.Payload;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import dev.fusebox.core.time.Nanos;
import java.util.Optional;

/** What a member knows of one other, whatever groups they share: stream, session, reliable link, heartbeats, round trip. */
public final class Peer {
    /** The stream between the two. */
    enum Stream {
        CLOSED,
        DIALING,
        /** It stands; nothing is believed before the peer's Hello. */
        OPEN,
        /** The peer said who it is, and since when. */
        GREETED
    }

    final MemberId id;
    final ReliableLink<Payload> link = new ReliableLink<>();
    final Backoff dialBackoff = new Backoff();
    final HeartbeatSchedule heartbeats = new HeartbeatSchedule();

    /** Of this side's link, and of the other side's as it was greeted last. */
    final long linkId;

    long otherLinkId;
    String address;
    Stream stream = Stream.CLOSED;

    /** Connections tried since the last that came about. */
    int failedDials;

    Optional<Session> session = Optional.empty();

    /** The newest that the peer showed: it goes with what is said about it, for agents that count it. */
    long incarnation;

    /** When anything came on the stream. */
    long receivedNanos;

    /** When it answered on another path. */
    long answeredNanos = Long.MIN_VALUE / 2;

    /** Since when something should come on the stream: a heartbeat, or an acknowledgement. */
    long expectedSinceNanos = Nanos.NEVER;

    long streamSinceNanos;
    long dialAtNanos;
    long heartbeatSequence;
    long listSentNanos;

    /** The highest sequence of its lists of epochs in this session. */
    long lastListSequence;

    /** The last look at its host. */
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

    /** The newest incarnation that it showed. */
    public long incarnation() {
        return incarnation;
    }

    /** Whether a stream stands on which it said who it is. */
    public boolean greeted() {
        return stream == Stream.GREETED;
    }

    /** Whether this member tries to connect to it and cannot: its port may be closed, or taken by somebody else. */
    public boolean cannotConnect() {
        return failedDials > 1;
    }

    /** Of its session as of its last Hello. */
    public Optional<Session> session() {
        return session;
    }

    /** When anything came from it. */
    public long receivedNanos() {
        return receivedNanos;
    }

    /** When this member's list of epochs went to it last. */
    public long listSentNanos() {
        return listSentNanos;
    }

    /** There and back again; 0 if it was never measured. */
    public long roundTripNanos() {
        return roundTripNanos;
    }

    /** Whether all that must arrive there has. */
    public boolean settled() {
        return !greeted() || !link.hasUnacknowledged();
    }

    /** A shorter one counts at once, a longer one slowly: it is the way that matters, not how long a busy asker waited. */
    void roundTrip(long sampleNanos) {
        boolean shorter = roundTripNanos == 0 || sampleNanos < roundTripNanos;
        roundTripNanos = shorter ? sampleNanos : roundTripNanos + (sampleNanos - roundTripNanos) / 8;
    }
}
