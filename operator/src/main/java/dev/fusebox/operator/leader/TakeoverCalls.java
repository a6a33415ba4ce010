package dev.fusebox.operator.leader;

import dev.fusebox.proto.v1.OperatorReplicaGrpc;
import dev.fusebox.proto.v1.Takeover;
import dev.fusebox.proto.v1.TakeoverReply;
import io.grpc.ChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Announces takeovers over gRPC, each on a thread and a connection of its own.
 *
 * @param credentials the transport to use; while it is empty, an announcement counts as unanswered
 */
public record TakeoverCalls(Supplier<Optional<ChannelCredentials>> credentials) implements TakeoverSender {
    private static final Logger LOG = LoggerFactory.getLogger(TakeoverCalls.class);
    private static final long DEADLINE_SECONDS = 5;

    /** Returns the service that answers these calls. The handler must not block. */
    public static ServerServiceDefinition service(Function<Takeover, TakeoverReply> handler) {
        return OperatorReplicaGrpc.bindService(new OperatorReplicaGrpc.AsyncService() {
            @Override
            public void announceTakeover(Takeover takeover, StreamObserver<TakeoverReply> reply) {
                reply.onNext(handler.apply(takeover));
                reply.onCompleted();
            }
        });
    }

    @Override
    public void send(String address, Takeover takeover, Runnable settled) {
        Thread.ofPlatform().name("takeover").daemon().start(() -> {
            if (call(address, takeover)) {
                settled.run();
            }
        });
    }

    /** Returns whether the call need not be repeated. */
    boolean call(String address, Takeover takeover) {
        try {
            return credentials
                    .get()
                    .filter(transport -> !call(address, takeover, transport).getRepeat())
                    .isPresent();
        } catch (StatusRuntimeException failed) {
            LOG.debug("address={} the previous leader does not answer: {}", address, failed.getMessage());
            return false;
        } catch (IllegalArgumentException malformed) {
            LOG.warn("address={} the previous leader is not called: the Lease names no valid address", address);
            return true;
        }
    }

    private static TakeoverReply call(String address, Takeover takeover, ChannelCredentials transport) {
        ManagedChannel channel = NettyChannelBuilder.forTarget("dns:///" + address, transport)
                .directExecutor()
                .disableRetry()
                .disableServiceConfigLookUp()
                .proxyDetector(target -> null)
                .build();
        try {
            return OperatorReplicaGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS)
                    .announceTakeover(takeover);
        } finally {
            channel.shutdownNow();
        }
    }
}
