package dev.fusebox.core.member.peer;

import dev.fusebox.core.member.Counter;
import dev.fusebox.core.member.Effect;
import dev.fusebox.core.member.EffectCollector;
import dev.fusebox.core.message.Message.Hello;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Session;
import java.util.Optional;

/** The first word on a stream: who speaks, and whether it is the same life of the same agent as before. */
public final class Handshake {
    /** What a Hello says of the peer. */
    public enum Result {
        /** It is not whom the stream should lead to, or speaks of a life that is over: the stream is dropped. */
        REFUSED,
        /** The session that was known. */
        SAME_SESSION,
        /** The session that was known, and it has forgotten this member meanwhile: it numbers everything from 1 again. */
        LINK_RESET,
        /** Nothing was known of it. */
        FIRST_CONTACT,
        /** Another session than the one that was known: it was restarted. */
        NEW_SESSION
    }

    private final MemberId self;
    private final Peers peers;
    private final EffectCollector out;

    public Handshake(MemberId self, Peers peers, EffectCollector out) {
        this.self = self;
        this.peers = peers;
        this.out = out;
    }

    public Result hello(Peer peer, Hello hello, long nowNanos) {
        Optional<Counter> fault = fault(peer, hello);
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

    private Optional<Counter> fault(Peer peer, Hello hello) {
        if (!hello.addressee().equals(self) || !hello.member().equals(peer.id)) {
            return Optional.of(Counter.DROPPED_STRANGER);
        }
        // A first start knows of no other: its disk was lost since.
        boolean first = hello.session().counter() == 1;
        boolean stale = !first && peer.session.filter(hello.session()::isBefore).isPresent();
        return stale || hello.protocolVersion() < Peers.PROTOCOL_VERSION
                ? Optional.of(Counter.DROPPED_STALE)
                : Optional.empty();
    }
}
