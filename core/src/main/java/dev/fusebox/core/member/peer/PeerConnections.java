package dev.fusebox.core.member.peer;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.link.ReliableLink.NumberedMessage;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.member.OwnState;
import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.Message.EpochList;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.message.Message.Payload;
import dev.fusebox.core.message.Message.Reliable;
import dev.fusebox.core.probe.ProbeRound;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Streams and reliable links to all members of all groups. The member with the smaller id dials. Not thread-safe. */
public final class PeerConnections {
    public static final int PROTOCOL_VERSION = 1;

    /** A stream is reopened if it is silent for this long while traffic is expected. */
    private static final long SILENT_STREAM_NANOS = Nanos.ofMillis(2_000);

    /** Timeout of a connect probe that measures the round trip to a peer. It is long, so that a distant peer answers. */
    private static final long ROUND_TRIP_TIMEOUT_NANOS = Nanos.ofMillis(2_000);

    /**
     * The limit for a handshake. An agent that is starved of CPU needs seconds for it, and each new attempt would add to
     * its load. The transport reports a host that does not accept the connection sooner.
     */
    private static final long HANDSHAKE_NANOS = Nanos.ofMillis(10_000);

    /** The shorter limit that applies if the peer answers on another connection while the stream stays silent. */
    private static final long STUCK_STREAM_NANOS = Nanos.ofMillis(1_000);

    /** Maximum number of round-trip samples taken in a row on a new stream. */
    private static final int MAX_RTT_SAMPLES = 5;

    private static final long RTT_PAUSE_NANOS = Nanos.ofMillis(1_000);

    private static final long STUCK_STREAM_GRACE_NANOS = Nanos.ofMillis(300);

    /** A working stream usually closes because its peer has ended. A dial would take CPU time from the verdict. */
    private static final long REDIAL_PAUSE_NANOS = Nanos.ofMillis(200);

    private final OwnState self;
    private final EffectCollector out;
    private final Map<MemberId, Peer> peers = new HashMap<>();

    /** Members that dialled this one before it had the roster that makes them peers. Their Hello is lost. */
    private final Set<MemberId> dialledEarly = new HashSet<>();

    /** The peers, sorted by id. */
    private List<Peer> sorted = List.of();

    /** Peers that should send a message every interval. */
    private Set<MemberId> expected = Set.of();

    /** The list that {@link #expected} was built from. Comparing lists is cheaper than building the set. */
    private List<MemberId> expectedAsGiven = List.of();

    /** Peers are not scanned before this time. Any change that needs an earlier scan must reset it. */
    private long dueNanos;

    private long lastLinkId;
    private long lastList;

    /** The highest heartbeat sequence sent to any peer. A peer that is added again continues above it. */
    private long lastHeartbeat;

    public PeerConnections(OwnState self, EffectCollector out) {
        this.self = self;
        this.out = out;
    }

    /** Adds, updates and removes peers to match the given members. */
    public void retain(Collection<RosterMember> members, long nowNanos) {
        dueNanos = nowNanos;
        Set<MemberId> wanted = members.stream().map(RosterMember::id).collect(Collectors.toSet());
        for (Peer gone : sorted) {
            if (!wanted.contains(gone.id)) {
                out.add(new Effect.Drop(gone.id));
                peers.remove(gone.id);
            }
        }
        for (RosterMember member : members) {
            if (dialledEarly.remove(member.id())) {
                // The peer dials again at once, and not only when its handshake has timed out.
                out.add(new Effect.Drop(member.id()));
            }
            if (!member.id().equals(self.id())) {
                Peer peer = peers.computeIfAbsent(
                        member.id(), id -> new Peer(id, member.address(), ++lastLinkId, lastHeartbeat, nowNanos));
                if (!peer.address.equals(member.address())) {
                    peer.address = member.address();
                    if (!peer.greeted()) {
                        renew(peer, nowNanos);
                    } else if (dials(peer)) {
                        // The old stream stays in use until the new one is open.
                        out.add(new Effect.Dial(peer.id, peer.address));
                    }
                }
            }
        }
        sorted = peers.values().stream().sorted(Comparator.comparing(p -> p.id)).toList();
    }

    /** Sets the peers that should send a message every interval. */
    public void expect(List<MemberId> from, long nowNanos) {
        if (!from.equals(expectedAsGiven)) {
            expectedAsGiven = from;
            expected = Set.copyOf(from);
            dueNanos = nowNanos;
        }
    }

    public Optional<Peer> find(MemberId id) {
        return Optional.ofNullable(peers.get(id));
    }

    /** Returns all peers, sorted by id. */
    public List<Peer> all() {
        return sorted;
    }

    /** Sends the message if there is a stream. */
    public void send(MemberId to, Message message) {
        Peer peer = peers.get(to);
        if (peer != null && peer.greeted()) {
            out.add(new Effect.Send(to, message));
        }
    }

    /** Sends the payload over the reliable link. */
    public void sendReliably(MemberId to, Payload payload, long nowNanos) {
        Peer peer = peers.get(to);
        boolean onItsWay = peer != null && payload instanceof Message.Burn && peer.link.awaits(payload);
        if (peer != null && !onItsWay) {
            send(to, reliable(peer.link.offer(payload, topic(payload))));
            dueNanos = nowNanos;
        }
    }

    /** Advertises these epochs to the peer. */
    public void advertise(MemberId to, EpochAdvertisement advertised, long nowNanos) {
        find(to).ifPresent(peer -> peer.listSentNanos = nowNanos);
        send(
                to,
                new EpochList(
                        advertised.epochs(), advertised.reply(), advertised.unsure(), advertised.nonce(), ++lastList));
    }

    /** Returns the payload's topic. Newer evidence and leave tables replace older ones; nothing else is replaced. */
    private static Optional<Object> topic(Payload payload) {
        return switch (payload) {
            case Evidence evidence ->
                Optional.of(new EvidenceTopic(evidence.groupEpoch(), evidence.observer(), evidence.subject()));
            case Message.LeaveTable table -> Optional.of(table.groupEpoch());
            default -> Optional.empty();
        };
    }

    private record EvidenceTopic(GroupEpoch groupEpoch, MemberId observer, MemberId subject) {}

    /** Handles a new stream, which in a large group can come from a member that is no peer yet. */
    public void opened(MemberId from, long nowNanos) {
        find(from).ifPresentOrElse(peer -> opened(peer, nowNanos), () -> dialledEarly.add(from));
    }

    /** Sends the Hello on a new stream. */
    public void opened(Peer peer, long nowNanos) {
        peer.stream = Peer.Stream.OPEN;
        peer.failedDials = 0;
        peer.streamSinceNanos = nowNanos;
        dueNanos = nowNanos;
        out.add(new Effect.Send(
                peer.id,
                new Hello(PROTOCOL_VERSION, self.id(), peer.id, self.session(), self.incarnation(), peer.linkId)));
    }

    /** Completes the handshake and resends unacknowledged messages. */
    void greeted(Peer peer, long nowNanos) {
        peer.stream = Peer.Stream.GREETED;
        peer.dialBackoff.reset();
        dueNanos = nowNanos;
        peer.rttSamples = 0;
        connectProbe(peer.id, self.nonce(), ROUND_TRIP_TIMEOUT_NANOS, nowNanos);
        for (NumberedMessage<Payload> message : peer.link.resend()) {
            out.count(MetricCounter.RETRANSMISSIONS);
            send(peer.id, reliable(message));
        }
    }

    /** Handles a closed stream of any member. */
    public void closed(MemberId from, long nowNanos) {
        dialledEarly.remove(from);
        find(from).ifPresent(peer -> closed(peer, nowNanos));
    }

    /** Handles a stream that the peer or the network has closed. */
    public void closed(Peer peer, long nowNanos) {
        dialLater(peer, nowNanos, peer.greeted() ? REDIAL_PAUSE_NANOS : 0);
    }

    private void dialLater(Peer peer, long nowNanos, long pauseNanos) {
        peer.failedDials += peer.stream == Peer.Stream.DIALING ? 1 : 0;
        peer.stream = Peer.Stream.CLOSED;
        peer.dialAtNanos = nowNanos + pauseNanos + peer.dialBackoff.nextNanos(self.random());
        dueNanos = nowNanos;
    }

    /** Records that a message arrived on the stream. */
    public void onContact(Peer peer, long nowNanos) {
        peer.receivedNanos = nowNanos;
        resampleLongRoundTrip(peer, nowNanos);
    }

    /**
     * All of a stream's first samples can fall into this member's busy start. The pause before a further one grows with
     * the stream's age, so a distant peer costs few probes.
     */
    private void resampleLongRoundTrip(Peer peer, long nowNanos) {
        long pauseNanos = Math.max(RTT_PAUSE_NANOS, peer.connectProbeSentNanos - peer.streamSinceNanos);
        if (ProbeRound.isLong(peer.roundTripNanos) && nowNanos - peer.connectProbeSentNanos >= pauseNanos) {
            connectProbe(peer.id, self.nonce(), ROUND_TRIP_TIMEOUT_NANOS, nowNanos);
        }
    }

    /** Records an answer on another connection. The peer is running, so a stream that stays silent is stuck. */
    public void answered(MemberId from, long nowNanos) {
        find(from).ifPresent(peer -> {
            peer.answeredNanos = nowNanos;
            dueNanos = nowNanos;
        });
    }

    /** Checks whether the peer's host accepts connections. */
    public void connectProbe(MemberId to, long nonce, long timeoutNanos, long nowNanos) {
        find(to).ifPresent(peer -> {
            if (peer.connectProbeNonce != nonce) {
                peer.connectProbeNonce = nonce;
                peer.connectProbeSentNanos = nowNanos;
            }
            out.add(new Effect.ConnectProbe(peer.address, to, nonce, timeoutNanos));
        });
    }

    /**
     * Takes a round-trip sample from an accepted connect probe. The sample does not depend on the peer's load but
     * includes local delays, so the probe is repeated if the estimate would lengthen probe rounds.
     */
    public void accepted(MemberId from, long nonce, long nowNanos) {
        find(from).filter(peer -> peer.connectProbeNonce == nonce).ifPresent(peer -> {
            peer.roundTrip(nowNanos - peer.connectProbeSentNanos);
            peer.rttSamples++;
            if (peer.rttSamples < MAX_RTT_SAMPLES && ProbeRound.isLong(peer.roundTripNanos)) {
                connectProbe(from, self.nonce(), ROUND_TRIP_TIMEOUT_NANOS, nowNanos);
            }
        });
    }

    /** Records the incarnation that the peer sent. */
    public void onIncarnation(Peer peer, long incarnation) {
        peer.incarnation = Math.max(peer.incarnation, incarnation);
    }

    /**
     * Records the sequence number of a peer's epoch list.
     *
     * @return whether the list is the newest; an older list must be ignored
     */
    public boolean onEpochList(Peer peer, EpochList list) {
        boolean newest = list.sequence() > peer.lastListSequence;
        peer.lastListSequence = Math.max(peer.lastListSequence, list.sequence());
        return newest;
    }

    /** Records that the peer processed all reliable messages up to this number. */
    public void acknowledged(Peer peer, long sequence, long nowNanos) {
        peer.link.acknowledged(sequence);
        dueNanos = nowNanos;
    }

    /** Acknowledges a reliable message. Returns whether it is new and must be processed. */
    public boolean receive(Peer peer, Reliable message) {
        boolean fresh = peer.link.receive(message.sequence(), message.floor());
        send(peer.id, new Message.Ack(peer.link.processedUpTo()));
        return fresh;
    }

    /** Returns the sequence of the next heartbeat to that peer. */
    long nextHeartbeat(Peer peer) {
        peer.heartbeatSequence++;
        lastHeartbeat = Math.max(lastHeartbeat, peer.heartbeatSequence);
        return peer.heartbeatSequence;
    }

    /** Dials, and drops silent streams. */
    public void advance(long nowNanos, EarliestDeadline next) {
        if (nowNanos >= dueNanos) {
            EarliestDeadline earliest = new EarliestDeadline();
            for (Peer peer : sorted) {
                advance(peer, nowNanos, earliest);
            }
            dueNanos = earliest.nanos();
        }
        next.at(dueNanos);
    }

    private void advance(Peer peer, long nowNanos, EarliestDeadline next) {
        boolean trafficExpected = expected.contains(peer.id) || peer.link.hasUnacknowledged();
        peer.expectedSinceNanos = trafficExpected ? Math.min(peer.expectedSinceNanos, nowNanos) : Nanos.NEVER;
        if (peer.stream == Peer.Stream.CLOSED && dials(peer) && nowNanos >= peer.dialAtNanos) {
            peer.stream = Peer.Stream.DIALING;
            peer.streamSinceNanos = nowNanos;
            out.add(new Effect.Dial(peer.id, peer.address));
        }
        if (peer.stream != Peer.Stream.CLOSED && nowNanos >= silentUntilNanos(peer)) {
            renew(peer, nowNanos);
        }
        if (peer.stream != Peer.Stream.CLOSED) {
            next.at(silentUntilNanos(peer));
        } else if (dials(peer)) {
            next.at(peer.dialAtNanos);
        }
    }

    private boolean dials(Peer peer) {
        return self.id().compareTo(peer.id) < 0;
    }

    /**
     * Returns when the stream is dropped if nothing arrives. Silence counts only while traffic or the Hello is
     * expected.
     */
    private static long silentUntilNanos(Peer peer) {
        if (peer.stream == Peer.Stream.DIALING || peer.session.isEmpty()) {
            return peer.streamSinceNanos + HANDSHAKE_NANOS;
        }
        if (peer.greeted() && peer.answeredNanos - peer.receivedNanos >= STUCK_STREAM_NANOS) {
            return Math.max(peer.answeredNanos, peer.streamSinceNanos) + STUCK_STREAM_GRACE_NANOS;
        }
        if (peer.greeted() && peer.expectedSinceNanos == Nanos.NEVER) {
            return Nanos.NEVER;
        }
        long since = peer.greeted() ? Math.max(peer.receivedNanos, peer.expectedSinceNanos) : peer.streamSinceNanos;
        return Math.max(since, peer.streamSinceNanos) + SILENT_STREAM_NANOS;
    }

    private void renew(Peer peer, long nowNanos) {
        if (peer.stream != Peer.Stream.CLOSED) {
            out.count(MetricCounter.STREAMS_RENEWED);
            out.add(new Effect.Drop(peer.id));
            dialLater(peer, nowNanos, 0);
        }
    }

    private static Reliable reliable(NumberedMessage<Payload> message) {
        return new Reliable(message.sequence(), message.floor(), message.payload());
    }
}
