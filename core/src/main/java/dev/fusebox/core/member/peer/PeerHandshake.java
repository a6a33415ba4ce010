package dev.fusebox.core.member.peer;

import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import java.util.Optional;

/** Checks the Hello that opens a stream: the peer's identity, and whether its session has changed. */
public final class PeerHandshake {
    /** The result of a handshake. */
    public enum Result {
        /** Wrong peer or addressee, an outdated session or too old a protocol. The stream is dropped. */
        REFUSED,
        /** The known session, with the same link. */
        SAME_SESSION,
        /** The known session, but the peer has forgotten this member and numbers its messages from 1 again. */
        LINK_RESET,
        /** No session of the peer was known. */
        FIRST_CONTACT,
        /** The peer has restarted. */
        NEW_SESSION
    }

    private final MemberId self;
    private final PeerConnections peers;
    private final EffectCollector out;

    public PeerHandshake(MemberId self, PeerConnections peers, EffectCollector out) {
        this.self = self;
        this.peers = peers;
        this.out = out;
    }

    public Result hello(Peer peer, Hello hello, long nowNanos) {
        Optional<MetricCounter> fault = fault(peer, hello);
        if (fault.isPresent()) {
            out.count(fault.get());
            out.add(new Effect.Drop(peer.id));
            peers.closed(peer, nowNanos);
            return Result.REFUSED;
        }
        Optional<Session> before = peer.session;
        boolean sameSession = before.filter(hello.session()::equals).isPresent();
        boolean anotherLink = hello.link() != peer.otherLinkId;
        if (before.isPresent() && (!sameSession || anotherLink)) {
            peer.link.peerRestarted();
        }
        peer.lastListSequence = sameSession ? peer.lastListSequence : 0;
        peer.session = Optional.of(hello.session());
        peer.otherLinkId = hello.link();
        peer.incarnation = sameSession ? Math.max(peer.incarnation, hello.incarnation()) : hello.incarnation();
        peer.receivedNanos = nowNanos;
        peers.greeted(peer, nowNanos);
        if (before.isEmpty()) {
            return Result.FIRST_CONTACT;
        }
        return !sameSession ? Result.NEW_SESSION : anotherLink ? Result.LINK_RESET : Result.SAME_SESSION;
    }

    private Optional<MetricCounter> fault(Peer peer, Hello hello) {
        if (!hello.addressee().equals(self) || !hello.member().equals(peer.id)) {
            return Optional.of(MetricCounter.DROPPED_STRANGER);
        }
        // Session 1 is never stale: the peer may have lost its state file.
        boolean first = hello.session().counter() == 1;
        boolean stale = !first && peer.session.filter(hello.session()::isBefore).isPresent();
        return stale || hello.protocolVersion() < PeerConnections.PROTOCOL_VERSION
                ? Optional.of(MetricCounter.DROPPED_STALE)
                : Optional.empty();
    }
}
