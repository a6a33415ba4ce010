package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.agent.wire.PeerCodec;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.MetricCounter;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.PeerMessage;
import io.grpc.Attributes;
import io.grpc.Grpc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javax.net.ssl.SSLSession;

/**
 * Tracks the current stream for each peer, and turns stream events into inputs. The newest stream wins; the previous
 * one is closed without notifying the member.
 */
final class PeerStreams {
    private final TlsCredentials credentials;
    private final Predicate<MemberId> known;
    private final Predicate<MemberId> certified;
    private final Consumer<Input> inputs;
    private final AgentCounters counts;
    private final Map<MemberId, PeerStream> streams = new HashMap<>();

    /**
     * A peer's second stream: either dialled and not open yet, or replaced by one that still awaits the peer's Hello.
     */
    private final Map<MemberId, PeerStream> spares = new HashMap<>();

    /**
     * Creates an instance without streams.
     *
     * @param known whether a member is in a roster
     * @param certified whether plain text from a member is rejected
     */
    PeerStreams(
            TlsCredentials credentials,
            Predicate<MemberId> known,
            Predicate<MemberId> certified,
            Consumer<Input> inputs,
            AgentCounters counts) {
        this.credentials = credentials;
        this.known = known;
        this.certified = certified;
        this.inputs = inputs;
        this.counts = counts;
    }

    PeerStream stream(PeerStream.Call call) {
        return new PeerStream(call, () -> counts.count(MetricCounter.DROPPED_QUEUE_FULL));
    }

    void send(MemberId to, Message message) {
        PeerStream stream = streams.get(to);
        if (stream == null) {
            counts.count(DropReason.NO_STREAM);
            return;
        }
        stream.send(message);
    }

    void drop(MemberId peer) {
        for (Map<MemberId, PeerStream> those : List.of(spares, streams)) {
            PeerStream stream = those.remove(peer);
            if (stream != null) {
                stream.end();
            }
        }
    }

    void dropAll() {
        List<PeerStream> all = new ArrayList<>(spares.values());
        all.addAll(streams.values());
        // Clear first: ending a stream may report it as broken synchronously.
        spares.clear();
        streams.clear();
        all.forEach(PeerStream::end);
    }

    /** Registers a stream that is being dialled. */
    void dialled(MemberId peer, PeerStream stream) {
        put(streams.containsKey(peer) ? spares : streams, peer, stream);
    }

    private static void put(Map<MemberId, PeerStream> there, MemberId peer, PeerStream stream) {
        PeerStream old = there.put(peer, stream);
        if (old != null && old != stream) {
            old.end();
        }
    }

    /** Makes this stream the current one for the peer. */
    void opened(MemberId peer, PeerStream stream) {
        spares.remove(peer, stream);
        PeerStream old = streams.put(peer, stream);
        if (old != null && old != stream) {
            put(spares, peer, old);
        }
        inputs.accept(new Input.StreamOpened(peer));
    }

    /** Handles a broken stream. Notifies the member only if the stream was the peer's current one. */
    void broken(MemberId peer, PeerStream stream) {
        if (spares.remove(peer, stream)) {
            stream.end();
        } else if (streams.remove(peer, stream)) {
            stream.end();
            inputs.accept(new Input.StreamClosed(peer));
        }
    }

    /**
     * Returns the Hello in a first frame, if it is addressed to this member and comes from a known, authenticated peer.
     *
     * @param call the call's attributes, including the peer's certificate
     */
    Optional<Message.Hello> identify(Optional<PeerMessage> frame, Attributes call) {
        MemberId self = credentials.identity().self();
        Optional<Message> message = frame.flatMap(PeerCodec::decode);
        if (message.isEmpty()) {
            counts.count(MetricCounter.DROPPED_MALFORMED);
            return Optional.empty();
        }
        if (message.get() instanceof Message.Hello hello
                && hello.addressee().equals(self)
                && !hello.member().equals(self)
                && known.test(hello.member())
                && isAuthenticatedAs(hello.member(), call)) {
            return Optional.of(hello);
        }
        counts.count(MetricCounter.DROPPED_STRANGER);
        return Optional.empty();
    }

    private boolean isAuthenticatedAs(MemberId member, Attributes call) {
        SSLSession session = call.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        return session == null
                ? !certified.test(member)
                : credentials.isStillValid(session)
                        && PeerGrpcMethods.peerIdentity(call)
                                .filter(name -> name.isAgentOf(member.value()))
                                .isPresent();
    }

    /** Handles a frame after the Hello. */
    void received(MemberId from, Optional<PeerMessage> frame) {
        Optional<Message> message = frame.flatMap(PeerCodec::decode);
        if (message.isEmpty()) {
            inputs.accept(new Input.Malformed(from));
        } else if (message.get() instanceof Message.Hello) {
            // A stream's peer is identified only once.
            inputs.accept(new Input.Malformed(from));
        } else {
            inputs.accept(new Input.Received(from, message.get()));
        }
    }

    void onHello(Message.Hello hello) {
        PeerStream old = spares.remove(hello.member());
        if (old != null) {
            old.end();
        }
        inputs.accept(new Input.Received(hello.member(), hello));
    }
}
