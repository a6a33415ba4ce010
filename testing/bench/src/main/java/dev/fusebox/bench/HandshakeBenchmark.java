package dev.fusebox.bench;

import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import io.grpc.netty.shaded.io.netty.buffer.ByteBufAllocator;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContext;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import java.nio.ByteBuffer;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** An agent's connection to the operator, both ends of it: TLS 1.3, with a certificate on either side, on a JVM with the options of the image. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Warmup(iterations = 3, time = 2)
@Measurement(iterations = 5, time = 2)
@Fork(
        value = 1,
        jvmArgs = {"-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "--illegal-native-access=allow"})
public class HandshakeBenchmark {
    private static final String DOMAIN = "cluster.local";
    private static final int ROOM = 64 * 1024;

    /** OPENSSL is BoringSSL. */
    @Param({"JDK", "OPENSSL"})
    public SslProvider provider = SslProvider.JDK;

    private final InstantSource clock = InstantSource.system();
    private final CertificateAuthority authority = CertificateAuthority.create(DOMAIN, clock.instant(), Duration.ofDays(1));
    private final Credential operator = certified(SpiffeId.ofOperator(DOMAIN));
    private final Credential agent =
            certified(SpiffeId.of(DOMAIN, new SpiffeId.Pod("team", "default", "0b5a3c1e-9a51-4d9f-8f0e-2f6f3a3b9c11")));
    private Optional<SslContext> server = Optional.empty();
    private Optional<SslContext> client = Optional.empty();

    private Credential certified(SpiffeId name) {
        KeyPair keys = Credential.newKeys();
        return new Credential(
                keys.getPrivate(),
                authority.issue(name, keys.getPublic(), clock.instant(), Duration.ofHours(12)),
                List.of(authority.certificate()));
    }

    /** The contexts last for many connections, as in the product. */
    @Setup
    public void secure() throws SSLException {
        server = Optional.of(context(SslContextBuilder.forServer(operator.key(), operator.certificate())));
        client = Optional.of(context(SslContextBuilder.forClient().keyManager(agent.key(), agent.certificate())));
    }

    private SslContext context(SslContextBuilder builder) throws SSLException {
        return builder.sslProvider(provider)
                .protocols("TLSv1.3")
                .clientAuth(ClientAuth.REQUIRE)
                .trustManager(
                        new CertificateCheck(List.of(authority.certificate()), name -> true, clock, refusal -> {}))
                .build();
    }

    /** From nothing to both sides knowing each other. */
    @Benchmark
    public Object handshake() throws SSLException {
        SSLEngine operatorEnd = server.orElseThrow().newEngine(ByteBufAllocator.DEFAULT);
        SSLEngine agentEnd = client.orElseThrow().newEngine(ByteBufAllocator.DEFAULT);
        ByteBuffer up = ByteBuffer.allocate(ROOM);
        ByteBuffer down = ByteBuffer.allocate(ROOM);
        do {
            turn(agentEnd, down, up);
            turn(operatorEnd, up, down);
        } while (isOpen(agentEnd) || isOpen(operatorEnd) || down.position() > 0);
        return operatorEnd.getSession().getPeerCertificates();
    }

    private static boolean isOpen(SSLEngine end) {
        return end.getHandshakeStatus() != HandshakeStatus.NOT_HANDSHAKING;
    }

    private static void turn(SSLEngine end, ByteBuffer in, ByteBuffer out) throws SSLException {
        ByteBuffer nothing = ByteBuffer.allocate(ROOM);
        in.flip();
        do {
            work(end);
        } while (end.unwrap(in, nothing).bytesConsumed() > 0);
        in.compact();
        do {
            work(end);
        } while (end.wrap(ByteBuffer.allocate(0), out).bytesProduced() > 0);
    }

    private static void work(SSLEngine end) {
        for (Runnable task = end.getDelegatedTask(); task != null; task = end.getDelegatedTask()) {
            task.run();
        }
    }
}
