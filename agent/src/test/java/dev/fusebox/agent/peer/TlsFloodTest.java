package dev.fusebox.agent.peer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.identity.TlsCredentials;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.identity.Credential;
import dev.fusebox.identity.SpiffeId;
import dev.fusebox.identity.authority.CertificateAuthority;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.KeyPair;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** An unknown caller that keeps starting TLS handshakes gets no more than its quota per second. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TlsFloodTest {
    private static final InstantSource CLOCK = InstantSource.system();
    private static final Duration DAY = Duration.ofDays(1);
    private static final int GREETINGS = 1_000;
    private static final int HANDSHAKE = 22;
    private static final int ALERT = 21;

    private final CertificateAuthority authority = CertificateAuthority.create("cluster.local", CLOCK.instant(), DAY);
    private final TestAgent a = agent("a");

    /** This agent's clock is frozen, so the quota is never refilled. */
    private final TestAgent b = agent("b");

    private final TestAgent c = agent("c");

    TlsFloodTest() throws Exception {}

    private TestAgent agent(String id) throws Exception {
        KeyPair keys = Credential.newKeys();
        SpiffeId name = SpiffeId.of("cluster.local", new SpiffeId.Pod("team", "default", id));
        TlsCredentials credentials = new TlsCredentials(new MemberId(id), CLOCK, refusal -> {});
        credentials.use(new Credential(
                keys.getPrivate(),
                authority.issue(name, keys.getPublic(), CLOCK.instant(), DAY),
                List.of(authority.certificate())));
        return new TestAgent(credentials, member -> true, () -> 0, "a", "b", "c");
    }

    @AfterEach
    void close() throws Exception {
        a.close();
        b.close();
        c.close();
    }

    private void join(TestAgent member) throws Exception {
        member.loop.run(() -> member.transport.dial(b.id, "tls:" + b.address()));
        assertThat(member.inputs.next()).isEqualTo(new Input.StreamOpened(b.id));
        member.send("b", member.helloTo("b"));
        assertThat(b.inputs.next()).isEqualTo(new Input.StreamOpened(member.id));
        assertThat(b.inputs.next()).isEqualTo(new Input.Received(member.id, member.helloTo("b")));
    }

    /** Returns a ClientHello as a TLS record. */
    private static byte[] greeting() throws Exception {
        SSLEngine client = SSLContext.getDefault().createSSLEngine();
        client.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(client.getSession().getPacketBufferSize());
        client.wrap(ByteBuffer.allocate(0), record);
        byte[] bytes = new byte[record.flip().remaining()];
        record.get(bytes);
        return bytes;
    }

    /** The type of the first record that comes back. */
    private int answer(byte[] greeting) throws Exception {
        try (Socket stranger = new Socket(
                InetAddress.getLoopbackAddress(), b.server.getPort(), InetAddress.getByName("127.0.0.2"), 0)) {
            stranger.getOutputStream().write(greeting);
            return stranger.getInputStream().read();
        }
    }

    @Test
    void tlsHandshakeFloodFromANonMemberIsLimitedWhileMembersStillConnect() throws Exception {
        join(a);
        byte[] greeting = greeting();
        int answered = 0;
        for (int number = 0; number < GREETINGS; number++) {
            int type = answer(greeting);
            assertThat(type).isIn(HANDSHAKE, ALERT);
            answered += type == HANDSHAKE ? 1 : 0;
            if (number == GREETINGS / 2) {
                join(c);
            }
            if (number % 100 == 0) {
                Message heartbeat = new Message.Heartbeat(number + 1, 0, 0, false, 0);
                a.send("b", heartbeat);
                assertThat(b.inputs.next()).isEqualTo(new Input.Received(a.id, heartbeat));
            }
        }
        assertThat(answered).isEqualTo(UnknownCallerLimit.PER_ADDRESS);
    }
}
