package dev.fusebox.agent.peer;

import dev.fusebox.identity.SpiffeId;
import dev.fusebox.proto.v1.PeerGrpc;
import dev.fusebox.proto.v1.PeerMessage;
import dev.fusebox.proto.v1.ProbeQuery;
import dev.fusebox.proto.v1.ProbeReply;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.MethodDescriptor;
import java.util.Optional;

/** The two calls of {@code fusebox.v1.Peer}, with tolerant marshallers, and their limit. */
final class PeerGrpcMethods {
    static final MethodDescriptor<Optional<PeerMessage>, Optional<PeerMessage>> EXCHANGE =
            tolerant(PeerGrpc.getExchangeMethod());

    static final MethodDescriptor<Optional<ProbeQuery>, Optional<ProbeReply>> PROBE =
            tolerant(PeerGrpc.getProbeMethod());

    /** The largest message, in bytes. */
    static final int MAX_MESSAGE_BYTES = 64 * 1024;

    /** Small, because the protocol puts nothing into headers. */
    static final int MAX_METADATA_BYTES = 8 * 1024;

    /** Bytes that a peer may have in flight on one connection. */
    static final int FLOW_CONTROL_BYTES = 128 * 1024;

    private PeerGrpcMethods() {}

    /** Returns the identity in the peer's certificate; empty in plain text. */
    static Optional<SpiffeId> peerIdentity(Attributes call) {
        return SpiffeId.of(call.get(Grpc.TRANSPORT_ATTR_SSL_SESSION));
    }

    private static <Q, A> MethodDescriptor<Optional<Q>, Optional<A>> tolerant(MethodDescriptor<Q, A> strict) {
        return strict.toBuilder(
                        new TolerantMarshaller<>(strict.getRequestMarshaller()),
                        new TolerantMarshaller<>(strict.getResponseMarshaller()))
                .build();
    }
}
