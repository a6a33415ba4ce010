package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.ByteString;
import dev.fusebox.identity.Credential;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import dev.fusebox.proto.v1.IdentityGrpc;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Agents ask one replica at once, while each request to the API server takes 100 ms. They have the pace of
 * {@code CertificateEnrolment}: a connection per call, a deadline of 5 s, and a random back-off of 200 ms to 30 s.
 */
class ManyCertificatesTest {
    private static final long CALL_SECONDS = 5;
    private static final long FIRST_RETRY_MILLISECONDS = 200;
    private static final long LONGEST_RETRY_MILLISECONDS = 30_000;
    private static final ByteString KEY =
            ByteString.copyFrom(Credential.newKeys().getPublic().getEncoded());

    private final TokenApi api = new TokenApi(Duration.ofMillis(100));
    private final IdentityService service = new IdentityService(api.client, api.issuer, System::nanoTime);
    private final Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
            .addService(service.definition())
            .build()
            .start();
    private final ScheduledExecutorService retries = Executors.newSingleThreadScheduledExecutor();
    private final Set<Integer> certified = ConcurrentHashMap.newKeySet();

    ManyCertificatesTest() throws IOException {}

    @AfterEach
    void close() {
        retries.shutdownNow();
        server.shutdownNow();
        service.close();
        api.close();
    }

    @Test
    void thirtyAgentsThatAskAtOnceAllGetACertificate() {
        certify(30);
    }

    @Test
    @Tag("long")
    void fiveHundredAgentsThatAskAtOnceAllGetACertificate() {
        certify(500);
    }

    @Test
    @Tag("long")
    @Tag("measurement")
    void fiveHundredAgentsThatAskAtOnceAllGetACertificateWithinAMinute() {
        assertThat(certify(500)).isLessThan(Duration.ofMinutes(1));
    }

    /** Returns the time until the last agent has its certificate. */
    private Duration certify(int agents) {
        long startNanos = System.nanoTime();
        IntStream.range(0, agents).forEach(agent -> ask(agent, FIRST_RETRY_MILLISECONDS));
        await().atMost(Duration.ofMinutes(3))
                .untilAsserted(() -> assertThat(certified.size()).isEqualTo(agents));
        Duration took = Duration.ofNanos(System.nanoTime() - startNanos);
        System.out.printf(
                "%d agents have a certificate after %.1f s and %d token reviews%n",
                agents, took.toMillis() / 1e3, api.reviews.get());
        return took;
    }

    private void ask(int agent, long retryMilliseconds) {
        ManagedChannel channel = connect(agent);
        CertificateRequest request = CertificateRequest.newBuilder()
                .setToken("pod-" + agent)
                .setPublicKey(KEY)
                .build();
        IdentityGrpc.newStub(channel)
                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                .certify(request, new StreamObserver<>() {
                    @Override
                    public void onNext(CertificateReply reply) {
                        certified.add(agent);
                    }

                    @Override
                    public void onError(Throwable refused) {
                        channel.shutdownNow();
                        retries.schedule(
                                () -> ask(agent, Math.min(LONGEST_RETRY_MILLISECONDS, 2 * retryMilliseconds)),
                                1 + ThreadLocalRandom.current().nextLong(retryMilliseconds),
                                TimeUnit.MILLISECONDS);
                    }

                    @Override
                    public void onCompleted() {
                        channel.shutdownNow();
                    }
                });
    }

    /** Connects from the agent's own loopback address, because the service limits each address. */
    private ManagedChannel connect(int agent) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public InetSocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress("127.0." + (1 + agent / 250) + "." + (1 + agent % 250), 0);
                    }
                })
                .usePlaintext()
                .build();
    }
}
