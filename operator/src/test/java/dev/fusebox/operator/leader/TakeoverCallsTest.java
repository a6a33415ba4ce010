package dev.fusebox.operator.leader;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import dev.fusebox.operator.ingest.TransportCredentials;
import dev.fusebox.proto.v1.Takeover;
import dev.fusebox.proto.v1.TakeoverReply;
import io.grpc.ChannelCredentials;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import java.io.IOException;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Calls a predecessor on the loopback address, through the transport of the agents' port. */
@Timeout(60)
class TakeoverCallsTest {
    private static final Duration DAY = Duration.ofDays(1);
    private static final InstantSource CLOCK = InstantSource.system();
    private static final String DOMAIN = "cluster.local";
    private static final SpiffeId OPERATOR = SpiffeId.ofOperator(DOMAIN);
    private static final Takeover TAKEOVER =
            Takeover.newBuilder().setToken("token").setLeaderAddress("b:7443").build();

    private final CertificateAuthority authority = CertificateAuthority.create(DOMAIN, CLOCK.instant(), DAY);
    private final ChannelCredentials tls = TransportCredentials.toReplica(credential(OPERATOR), CLOCK);
    private final ChannelCredentials plain = InsecureChannelCredentials.create();
    private final List<Takeover> received = new CopyOnWriteArrayList<>();

    private Credential credential(SpiffeId name) {
        KeyPair keys = Credential.newKeys();
        return new Credential(
                keys.getPrivate(),
                authority.issue(name, keys.getPublic(), CLOCK.instant(), DAY),
                List.of(authority.certificate()));
    }

    private ServerCredentials onlyTls(SpiffeId name) {
        Credential own = credential(name);
        return TransportCredentials.tls(() -> Optional.of(own), CLOCK, refusal -> {});
    }

    private List<ServerServiceDefinition> service(boolean repeat) {
        return List.of(TakeoverCalls.service(takeover -> {
            received.add(takeover);
            return TakeoverReply.newBuilder().setRepeat(repeat).build();
        }));
    }

    /** Returns whether the call is settled. */
    private static boolean call(
            ServerCredentials predecessor, List<ServerServiceDefinition> services, ChannelCredentials transport)
            throws IOException {
        Server server = NettyServerBuilder.forPort(0, predecessor)
                .addServices(services)
                .build()
                .start();
        try {
            return new TakeoverCalls(() -> Optional.of(transport)).call("127.0.0.1:" + server.getPort(), TAKEOVER);
        } finally {
            server.shutdownNow();
        }
    }

    @Test
    void announcementReachesAPredecessorThatAcceptsOnlyTls() throws IOException {
        assertThat(call(onlyTls(OPERATOR), service(false), tls)).isTrue();
        assertThat(received).containsExactly(TAKEOVER);
    }

    @Test
    void announcementReachesAPredecessorInPlainTextWhereNoCertificatesAreIssued() throws IOException {
        assertThat(call(TransportCredentials.insecure(), service(false), plain)).isTrue();
        assertThat(received).containsExactly(TAKEOVER);
    }

    @Test
    void announcementOverTlsIsNotSentToAPodThatIsNoOperator() throws IOException {
        SpiffeId pod = SpiffeId.of(DOMAIN, new SpiffeId.Pod("shop", "default", "a"));
        assertThat(call(onlyTls(pod), service(false), tls)).isFalse();
        assertThat(received).isEmpty();
    }

    @Test
    void announcementIsNotSettledIfThePredecessorAsksForItAgain() throws IOException {
        assertThat(call(TransportCredentials.insecure(), service(true), plain)).isFalse();
        assertThat(received).containsExactly(TAKEOVER);
    }
}
