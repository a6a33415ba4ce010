package dev.fusebox.agent.peer;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.proto.v1.PeerGrpc;
import dev.fusebox.proto.v1.PeerMessage;
import dev.fusebox.proto.v1.ProbeQuery;
import dev.fusebox.proto.v1.ProbeReply;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServerStreamTracer;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The gRPC server for peers. Accepts their streams and probes, within limits. */
final class PeerServer {
    /** Maximum number of streams that are waiting for a Hello. */
    static final int MAX_UNIDENTIFIED = 64;

    /**
     * An agent on a busy node needs seconds for a handshake. This also outlasts the deadline of a probe, whose caller
     * would take the closed connection for a dead process.
     */
    private static final long HANDSHAKE_TIMEOUT_SECONDS = 10;

    /** For a caller without a certificate. One that has a certificate gets the time of a handshake. */
    private static final long HELLO_TIMEOUT_SECONDS = 2;

    private static final int MAX_CALLS_PER_CONNECTION = 8;
    private static final int MAX_RESETS = 100;
    private static final int RESETS_WINDOW_SECONDS = 10;

    private final EventLoop eventLoop;
    private final PeerStreams peerStreams;
    private final IncomingProbes probes;
    private final UnknownCallerLimit handshakes;
    private final UnknownCallerLimit probeLimit;
    private final AgentCounters counts;
    private int unidentified;

    PeerServer(
            EventLoop eventLoop,
            PeerStreams peerStreams,
            IncomingProbes probes,
            UnknownCallerLimit handshakes,
            UnknownCallerLimit probeLimit,
            AgentCounters counts) {
        this.eventLoop = eventLoop;
        this.peerStreams = peerStreams;
        this.probes = probes;
        this.handshakes = handshakes;
        this.probeLimit = probeLimit;
        this.counts = counts;
    }

    /** Starts listening. Blocks until the socket is bound, so it must not run on the loop's thread. */
    Server listen(InetSocketAddress address, TlsCredentials credentials) throws IOException {
        return NettyServerBuilder.forAddress(address, credentials.server(this::admitsHandshake))
                .bossEventLoopGroup(eventLoop)
                .workerEventLoopGroup(eventLoop)
                .channelType(NioServerSocketChannel.class)
                .withChildOption(ChannelOption.TCP_NODELAY, true)
                .directExecutor()
                .flowControlWindow(PeerGrpcMethods.FLOW_CONTROL_BYTES)
                .maxInboundMessageSize(PeerGrpcMethods.MAX_MESSAGE_BYTES)
                .maxInboundMetadataSize(PeerGrpcMethods.MAX_METADATA_BYTES)
                .maxConcurrentCallsPerConnection(MAX_CALLS_PER_CONNECTION)
                .maxRstFramesPerWindow(MAX_RESETS, RESETS_WINDOW_SECONDS)
                .maxConnectionIdle(10, TimeUnit.SECONDS)
                .handshakeTimeout(HANDSHAKE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .addStreamTracerFactory(new OversizedTracer(counts))
                .addService(ServerServiceDefinition.builder(PeerGrpc.SERVICE_NAME)
                        .addMethod(PeerGrpcMethods.EXCHANGE, (call, headers) -> accept(call))
                        .addMethod(PeerGrpcMethods.PROBE, (call, headers) -> probe(call))
                        .build())
                .build()
                .start();
    }

    private boolean admitsHandshake(SocketAddress caller) {
        boolean admitted = handshakes.admits(caller);
        if (!admitted) {
            counts.count(DropReason.UNIDENTIFIED);
        }
        return admitted;
    }

    /** Accepts a probe, rate-limiting unknown callers: the reply is signed for any asker id, even an invented one. */
    private ServerCall.Listener<Optional<ProbeQuery>> probe(
            ServerCall<Optional<ProbeQuery>, Optional<ProbeReply>> call) {
        SocketAddress caller = call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
        if (caller != null && !probeLimit.admits(caller)) {
            counts.count(DropReason.PROBE_LIMIT);
            return refuse(call, "too many probes from outside of this member's groups");
        }
        return probes.accept(call);
    }

    private static <Q, A> ServerCall.Listener<Q> refuse(ServerCall<Q, A> call, String why) {
        call.close(Status.RESOURCE_EXHAUSTED.withDescription(why), new Metadata());
        return new ServerCall.Listener<>() {};
    }

    private ServerCall.Listener<Optional<PeerMessage>> accept(
            ServerCall<Optional<PeerMessage>, Optional<PeerMessage>> call) {
        if (unidentified >= MAX_UNIDENTIFIED) {
            counts.count(DropReason.UNIDENTIFIED);
            return refuse(call, "too many streams from unidentified callers");
        }
        unidentified++;
        AcceptedStream stream = new AcceptedStream(call, peerStreams, () -> unidentified--);
        call.request(1);
        boolean certified = PeerGrpcMethods.peerIdentity(call.getAttributes()).isPresent();
        long seconds = certified ? HANDSHAKE_TIMEOUT_SECONDS : HELLO_TIMEOUT_SECONDS;
        stream.cancelWhenSettled(eventLoop.schedule(() -> onHelloTimeout(stream), seconds, TimeUnit.SECONDS));
        return stream;
    }

    private void onHelloTimeout(AcceptedStream stream) {
        if (stream.endIfUnidentified()) {
            counts.count(DropReason.UNIDENTIFIED);
        }
    }

    /** Counts oversized messages. gRPC ends their streams internally, and only a tracer sees the reason. */
    private static final class OversizedTracer extends ServerStreamTracer.Factory {
        private final AgentCounters counts;

        OversizedTracer(AgentCounters counts) {
            this.counts = counts;
        }

        @Override
        public ServerStreamTracer newServerStreamTracer(String method, Metadata headers) {
            return new ServerStreamTracer() {
                @Override
                public void streamClosed(Status status) {
                    if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                        counts.count(DropReason.OVERSIZED);
                    }
                }
            };
        }
    }
}
