package dev.fusebox.core.member.peer;

import dev.fusebox.core.fuse.EpochAdvertisement;
import dev.fusebox.core.link.ReliableLink.NumberedMessage;
import dev.fusebox.core.member.Counter;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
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
import dev.fusebox.core.time.Deadline;
import dev.fusebox.core.time.Nanos;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Streams and reliable links to all members of all groups. The member with the smaller id dials. Not thread-safe. */
public final class Peers {
    public static final int PROTOCOL_VERSION = 1;

    /** A stream that is silent for so long, though something is expected on it, is dropped and opened again. */
    private static final long SILENT_STREAM_NANOS = Nanos.ofMillis(2_000);

    /** The same, if the peer answered on another path meanwhile and nothing follows on the stream. */
    private static final long STUCK_STREAM_NANOS = Nanos.ofMillis(1_000);

    /** So often a new stream's peer is looked at to find out how far away it is. */
    private static final int MAX_RTT_SAMPLES = 5;

    private static final long STUCK_STREAM_GRACE_NANOS = Nanos.ofMillis(300);

    private final OwnState self;
    private final EffectCollector out;
    private final Map<MemberId, Peer> peers = new HashMap<>();

    /** The same, sorted. */
    private List<Peer> sorted = List.of();

    /** From whom something should come at least each interval. */
    private Set<MemberId> expected = Set.of();

    /** Nothing is to be done before; what happens to a peer in between can only bring it forward by saying so. */
    private long dueNanos;

    private long lastLinkId;
    private long lastList;

    /** The highest sequence of any heartbeat: a peer that is met again gets higher ones than before. */
    private long lastHeartbeat;

    public Peers(OwnState self, EffectCollector out) {
        this.self = self;
        this.out = out;
    }

    /** Brings the peers in line with the rosters in force. */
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
            if (!member.id().equals(self.id())) {
                Peer peer = peers.computeIfAbsent(
                        member.id(), id -> new Peer(id, member.address(), ++lastLinkId, lastHeartbeat, nowNanos));
                if (!peer.address.equals(member.address())) {
                    peer.address = member.address();
                    if (!peer.greeted()) {
                        renew(peer, nowNanos);
                    } else if (dials(peer)) {
                        // The stream that stands serves until the new one does.
                        out.add(new Effect.Dial(peer.id, peer.address));
                    }
                }
            }
        }
        sorted = peers.values().stream().sorted(Comparator.comparing(p -> p.id)).toList();
    }

    /** From these something should come at least each interval, now and until it is said otherwise. */
    public void expect(Set<MemberId> from, long nowNanos) {
        if (!from.equals(expected)) {
            expected = from;
            dueNanos = nowNanos;
        }
    }

    public Optional<Peer> find(MemberId id) {
        return Optional.ofNullable(peers.get(id));
    }

    /** All of them, sorted. */
    public List<Peer> all() {
        return sorted;
    }

    /** Sends that if there is a stream. */
    public void send(MemberId to, Message message) {
        Peer peer = peers.get(to);
        if (peer != null && peer.greeted()) {
            out.add(new Effect.Send(to, message));
        }
    }

    /** Sends what must arrive. */
    public void sendReliably(MemberId to, Payload payload, long nowNanos) {
        Peer peer = peers.get(to);
        boolean onItsWay = peer != null && payload instanceof Message.Burn && peer.link.awaits(payload);
        if (peer != null && !onItsWay) {
            send(to, reliable(peer.link.offer(payload, topic(payload))));
            dueNanos = nowNanos;
        }
    }

    /** Shows these epochs to that peer. */
    public void advertise(MemberId to, EpochAdvertisement advertised, long nowNanos) {
        find(to).ifPresent(peer -> peer.listSentNanos = nowNanos);
        send(
                to,
                new EpochList(
                        advertised.epochs(), advertised.reply(), advertised.unsure(), advertised.nonce(), ++lastList));
    }

    /** Of evidence the newest wins; everything else must arrive, however old. */
    private static Optional<Object> topic(Payload payload) {
        return payload instanceof Evidence evidence
                ? Optional.of(new EvidenceTopic(evidence.groupEpoch(), evidence.observer(), evidence.subject()))
                : Optional.empty();
    }

    private record EvidenceTopic(GroupEpoch groupEpoch, MemberId observer, MemberId subject) {}

    /** A stream stands: say who we are. */
    public void opened(Peer peer, long nowNanos) {
        peer.stream = Peer.Stream.OPEN;
        peer.failedDials = 0;
        peer.streamSinceNanos = nowNanos;
        dueNanos = nowNanos;
        out.add(new Effect.Send(
                peer.id,
                new Hello(PROTOCOL_VERSION, self.id(), peer.id, self.session(), self.incarnation(), peer.linkId)));
    }

    /** The peer said who it is; what it has not acknowledged goes out again. */
    void greeted(Peer peer, long nowNanos) {
        peer.stream = Peer.Stream.GREETED;
        peer.dialBackoff.reset();
        dueNanos = nowNanos;
        peer.rttSamples = 0;
        connectProbe(peer.id, self.nonce(), SILENT_STREAM_NANOS, nowNanos);
        for (NumberedMessage<Payload> message : peer.link.resend()) {
            out.count(Counter.RETRANSMISSIONS);
            send(peer.id, reliable(message));
        }
    }

    public void closed(Peer peer, long nowNanos) {
        peer.failedDials += peer.stream == Peer.Stream.DIALING ? 1 : 0;
        peer.stream = Peer.Stream.CLOSED;
        peer.dialAtNanos = nowNanos + peer.dialBackoff.nextNanos(self.random());
        dueNanos = nowNanos;
    }

    /** Something came on the stream. */
    public void onContact(Peer peer, long nowNanos) {
        peer.receivedNanos = nowNanos;
    }

    /** The peer answered on a path of its own: a stream that stays silent although it runs leads nowhere. */
    public void answered(MemberId from, long nowNanos) {
        find(from).ifPresent(peer -> {
            peer.answeredNanos = nowNanos;
            dueNanos = nowNanos;
        });
    }

    /** Looks whether the peer's host takes connections. */
    public void connectProbe(MemberId to, long nonce, long timeoutNanos, long nowNanos) {
        find(to).ifPresent(peer -> {
            if (peer.connectProbeNonce != nonce) {
                peer.connectProbeNonce = nonce;
                peer.connectProbeSentNanos = nowNanos;
            }
            out.add(new Effect.TouchHost(peer.address, to, nonce, timeoutNanos));
        });
    }

    /** It does, and that tells how far away it is. It needs no time of its process but of this one's: where that may matter it looks again. */
    public void accepted(MemberId from, long nonce, long nowNanos) {
        find(from).filter(peer -> peer.connectProbeNonce == nonce).ifPresent(peer -> {
            peer.roundTrip(nowNanos - peer.connectProbeSentNanos);
            peer.rttSamples++;
            if (peer.rttSamples < MAX_RTT_SAMPLES && ProbeRound.isLong(peer.roundTripNanos)) {
                connectProbe(from, self.nonce(), SILENT_STREAM_NANOS, nowNanos);
            }
        });
    }

    /** The peer shows that incarnation. */
    public void onIncarnation(Peer peer, long incarnation) {
        peer.incarnation = Math.max(peer.incarnation, incarnation);
    }

    /**
     * The peer sent its list of epochs.
     *
     * @return whether the list is its newest: one that was overtaken says nothing any more
     */
    public boolean onEpochList(Peer peer, EpochList list) {
        boolean newest = list.sequence() > peer.lastListSequence;
        peer.lastListSequence = Math.max(peer.lastListSequence, list.sequence());
        return newest;
    }

    /** The peer processed what must arrive, up to that number. */
    public void acknowledged(Peer peer, long sequence, long nowNanos) {
        peer.link.acknowledged(sequence);
        dueNanos = nowNanos;
    }

    /** Acknowledges what must arrive here; whether it is to be processed: it is new. */
    public boolean receive(Peer peer, Reliable message) {
        boolean fresh = peer.link.receive(message.sequence(), message.floor());
        send(peer.id, new Message.Ack(peer.link.processedUpTo()));
        return fresh;
    }

    /** The sequence of the next heartbeat to that peer. */
    long nextHeartbeat(Peer peer) {
        peer.heartbeatSequence++;
        lastHeartbeat = Math.max(lastHeartbeat, peer.heartbeatSequence);
        return peer.heartbeatSequence;
    }

    /** Dials, and drops silent streams. */
    public void advance(long nowNanos, Deadline next) {
        if (nowNanos >= dueNanos) {
            Deadline earliest = new Deadline();
            for (Peer peer : sorted) {
                advance(peer, nowNanos, earliest);
            }
            dueNanos = earliest.nanos();
        }
        next.at(dueNanos);
    }

    private void advance(Peer peer, long nowNanos, Deadline next) {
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

    /** When the stream is dropped if nothing comes. Silence counts only while the peer owes something, or its Hello. */
    private static long silentUntilNanos(Peer peer) {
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
            out.count(Counter.STREAMS_RENEWED);
            out.add(new Effect.Drop(peer.id));
            closed(peer, nowNanos);
        }
    }

    private static Reliable reliable(NumberedMessage<Payload> message) {
        return new Reliable(message.sequence(), message.floor(), message.payload());
    }
}
