package dev.fusebox.operator.identity;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.proto.v1.CertificateReply;
import dev.fusebox.proto.v1.CertificateRequest;
import dev.fusebox.proto.v1.IdentityGrpc;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class IdentityServiceTest {
    private static final String SLOW = "slow";
    private static final int MANY = 10_000;
    private static final ByteString KEY =
            ByteString.copyFrom(Credential.newKeys().getPublic().getEncoded());

    private final Socket reserved = reservePort();

    /** A client without an API server: no certificate is issued, and the error shows how far a request got. */
    private final KubernetesClient client = new KubernetesClientBuilder()
            .withConfig(new ConfigBuilder()
                    .withMasterUrl("http://127.0.0.1:" + reserved.getLocalPort())
                    .withRequestRetryBackoffLimit(0)
                    .build())
            .build();

    private final AtomicLong clock = new AtomicLong();
    private final AtomicInteger reviews = new AtomicInteger();
    private final CountDownLatch answered = new CountDownLatch(1);
    private final CertificateIssuer issuer =
            new CertificateIssuer(client, "system", "one", "cluster.local", Map::of, Clock.systemUTC());
    private final IdentityService service = new IdentityService(this::pod, issuer, clock::get);
    private final Server server =
            NettyServerBuilder.forPort(0).addService(service.definition()).build();

    IdentityServiceTest() throws IOException {}

    /** Returns a bound socket that does not listen, so that connections to its port are refused. */
    private static Socket reservePort() throws IOException {
        Socket socket = new Socket();
        socket.bind(new InetSocketAddress("127.0.0.1", 0));
        return socket;
    }

    /** The API server takes its time for some tokens. */
    private SpiffeId.Pod pod(String token) throws TokenCheck.InvalidTokenException {
        if (token.equals(SLOW)) {
            try {
                answered.await();
            } catch (InterruptedException stop) {
                Thread.currentThread().interrupt();
            }
        }
        reviews.incrementAndGet();
        throw new TokenCheck.InvalidTokenException("asked about " + token);
    }

    @AfterEach
    void close() throws IOException {
        answered.countDown();
        server.shutdownNow();
        service.close();
        issuer.close();
        client.close();
        reserved.close();
    }

    private ManagedChannel from(String address) {
        return NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                .localSocketPicker(new NettyChannelBuilder.LocalSocketPicker() {
                    @Override
                    public InetSocketAddress createSocketAddress(SocketAddress remote, Attributes attributes) {
                        return new InetSocketAddress(address, 0);
                    }
                })
                .usePlaintext()
                .build();
    }

    private static void ask(ManagedChannel channel, String token, BlockingQueue<Status> answers) {
        IdentityGrpc.newStub(channel)
                .certify(
                        CertificateRequest.newBuilder()
                                .setToken(token)
                                .setPublicKey(KEY)
                                .build(),
                        new StreamObserver<>() {
                            @Override
                            public void onNext(CertificateReply reply) {
                                throw new AssertionError("a certificate without a token");
                            }

                            @Override
                            public void onError(Throwable refused) {
                                answers.add(Status.fromThrowable(refused));
                            }

                            @Override
                            public void onCompleted() {}
                        });
    }

    @Test
    void floodOfCertificateRequestsFromOneAddressDoesNotBlockAnother() throws IOException, InterruptedException {
        server.start();
        ManagedChannel greedy = from("127.0.0.2");
        ManagedChannel modest = from("127.0.0.3");
        try {
            BlockingQueue<Status> refusals = new LinkedBlockingQueue<>();
            for (int i = 0; i < MANY; i++) {
                ask(greedy, SLOW, refusals);
            }
            for (int i = 0; i < MANY - 2; i++) {
                assertThat(refusals.poll(30, TimeUnit.SECONDS).getCode()).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
            }

            BlockingQueue<Status> answers = new LinkedBlockingQueue<>();
            ask(modest, "own", answers);

            Status answer = answers.poll(30, TimeUnit.SECONDS);
            assertThat(answer.getCode()).isEqualTo(Status.Code.UNAUTHENTICATED);
        } finally {
            greedy.shutdownNow();
            modest.shutdownNow();
        }
    }

    @Test
    void certificateRequestsWithInvalidTokensAreRateLimitedPerAddress() throws IOException, InterruptedException {
        server.start();
        ManagedChannel rubbish = from("127.0.0.2");
        ManagedChannel modest = from("127.0.0.3");
        try {
            for (int i = 0; i < 100; i++) {
                answer(rubbish);
            }
            assertThat(reviews.get()).isEqualTo(CallerLimits.MAX_REFUSED);
            assertThat(answer(modest)).isEqualTo(Status.Code.UNAUTHENTICATED);

            clock.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertThat(answer(rubbish)).isEqualTo(Status.Code.UNAUTHENTICATED);
            assertThat(answer(rubbish)).isEqualTo(Status.Code.RESOURCE_EXHAUSTED);
        } finally {
            rubbish.shutdownNow();
            modest.shutdownNow();
        }
    }

    private static Status.Code answer(ManagedChannel channel) throws InterruptedException {
        BlockingQueue<Status> answers = new LinkedBlockingQueue<>();
        ask(channel, "rubbish", answers);
        return answers.poll(30, TimeUnit.SECONDS).getCode();
    }
}
