package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.identity.CertificateCheck;
import dev.fusebox.identity.CertificateRejection;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.FuseState;
import io.grpc.ChannelCredentials;
import io.grpc.ServerCredentials;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettySslContextChannelCredentials;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the gateway with agents that present a certificate and agents that do not. */
@Timeout(60)
class CertifiedAgentsTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final InstantSource CLOCK = InstantSource.system();
    private static final String DOMAIN = "cluster.local";

    private final CertificateAuthority authority = CertificateAuthority.create(DOMAIN, CLOCK.instant(), DAY);
    private final RecordingListener listener = new RecordingListener();
    private final BlockingQueue<CertificateRejection> refused = new LinkedBlockingQueue<>();

    private AgentGateway gateway() throws IOException {
        Credential own = certificate(authority, SpiffeId.ofOperator(DOMAIN));
        return gateway(TransportCredentials.tls(() -> Optional.of(own), CLOCK, refused::add));
    }

    private AgentGateway gateway(ServerCredentials credentials) throws IOException {
        return new AgentGateway(
                0,
                credentials,
                listener,
                AgentAttachGate.OPEN,
                listener::drops,
                listener::quarantined,
                List.of(),
                System::nanoTime);
    }

    private static Credential certificate(CertificateAuthority by, SpiffeId name) {
        KeyPair keys = Credential.newKeys();
        return new Credential(
                keys.getPrivate(), by.issue(name, keys.getPublic(), CLOCK.instant(), DAY), List.of(by.certificate()));
    }

    private ChannelCredentials pod(CertificateAuthority by, String uid) throws SSLException {
        Credential own = certificate(by, SpiffeId.of(DOMAIN, new SpiffeId.Pod("shop", "default", uid)));
        return NettySslContextChannelCredentials.create(
                trustingTheOperator().keyManager(own.key(), own.certificate()).build());
    }

    private SslContextBuilder trustingTheOperator() {
        return GrpcSslContexts.forClient()
                .trustManager(new CertificateCheck(
                        List.of(authority.certificate()), SpiffeId::isOperator, CLOCK, refusal -> {}));
    }

    private static AgentMessage helloWithTls(String member) {
        AgentMessage hello = FakeAgent.hello(member);
        return hello.toBuilder()
                .setHello(hello.getHello().toBuilder().setPeerTls(true))
                .build();
    }

    @Test
    void agentWhoseCertificateMatchesItsMemberIdAttachesWithTls() throws Exception {
        try (AgentGateway gateway = gateway();
                FakeAgent agent = new FakeAgent(gateway.port(), true, pod(authority, "a"))) {
            agent.send(helloWithTls("a"));

            assertThat(listener.next()).isEqualTo("attached a with TLS");
        }
    }

    @Test
    void agentWhoseCertificateNamesAnotherPodIsRefused() throws Exception {
        try (AgentGateway gateway = gateway();
                FakeAgent agent = new FakeAgent(gateway.port(), true, pod(authority, "mallory"))) {
            agent.send(FakeAgent.hello("a"));

            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
            assertThat(listener.next()).isEqualTo("dropped STRANGER");
        }
    }

    @Test
    void plainTextAgentThatClaimsTlsIsAttachedWithoutTls() throws Exception {
        try (AgentGateway gateway = gateway(TransportCredentials.insecure());
                FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(helloWithTls("old"));

            assertThat(listener.next()).isEqualTo("attached old");
        }
    }

    @Test
    void callerWithoutACertificateCannotImpersonateOrQuarantineACertifiedAgent() throws Exception {
        try (AgentGateway gateway = gateway()) {
            try (FakeAgent agent = new FakeAgent(gateway.port(), true, pod(authority, "a"))) {
                agent.send(helloWithTls("a"));
                assertThat(listener.next()).isEqualTo("attached a with TLS");
                isSentAway(gateway);
                agent.send(FakeAgent.report("shop/cart", 1, FuseState.INTACT));
                assertThat(listener.next()).isEqualTo("a GROUP");
            }
            assertThat(listener.next()).isEqualTo("detached a");

            for (int i = 0; i < 2; i++) {
                isSentAway(gateway);
            }

            try (FakeAgent back = new FakeAgent(gateway.port(), true, pod(authority, "a"))) {
                back.send(helloWithTls("a"));
                assertThat(listener.next()).isEqualTo("attached a with TLS");
            }
        }
    }

    /** A caller without a certificate says that it is agent "a", and then enough rubbish for a quarantine. */
    private void isSentAway(AgentGateway gateway) throws Exception {
        try (FakeAgent pretender = new FakeAgent(
                gateway.port(),
                true,
                NettySslContextChannelCredentials.create(trustingTheOperator().build()))) {
            pretender.send(FakeAgent.hello("a"));
            for (int i = 0; i < AgentQuarantine.LIMIT; i++) {
                pretender.send(new byte[] {1, 2, 3});
            }

            assertThat(listener.next()).isEqualTo("dropped STRANGER");
            dev.fusebox.proto.v1.Refusal refusal = pretender.hears().getRefusal();
            assertThat(refusal.getReason()).contains("certificate");
            assertThat(refusal.getRetryAfterMilliseconds()).isBetween(1_000, 10_000);
            assertThat(pretender.isClosed().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void gatewayWithACertificateRefusesPlainText() throws Exception {
        try (AgentGateway gateway = gateway();
                FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(FakeAgent.hello("a"));

            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
        }
    }

    @Test
    void gatewayRefusesAndCountsACertificateFromAForeignAuthority() throws Exception {
        try (AgentGateway gateway = gateway();
                FakeAgent agent = new FakeAgent(
                        gateway.port(), true, pod(CertificateAuthority.create(DOMAIN, CLOCK.instant(), DAY), "a"))) {
            assertThat(agent.isClosed().getCode()).isEqualTo(Status.Code.UNAVAILABLE);
            assertThat(refused.poll(30, TimeUnit.SECONDS)).isEqualTo(CertificateRejection.FOREIGN_AUTHORITY);
        }
    }
}
