package dev.fusebox.agent.check;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.pod.ApplicationCheck.TcpPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The manual's lines against a hand-written server. {@link RealDatabasesTest} has the real ones. */
@Timeout(60)
class TcpAnswerTest {
    private final ManualChecks checks = new ManualChecks();
    private final ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

    TcpAnswerTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        server.close();
        checks.close();
    }

    /** The timeout outlasts the test, so the answer alone must decide. */
    private boolean passes(String name, String request, String answer, boolean closes) throws Exception {
        CompletableFuture<Boolean> result = checks.start(ManualChecks.line(name, server.getLocalPort()), 600_000);
        try (Socket caller = server.accept()) {
            assertThat(caller.getInputStream().readNBytes(request.length())).isEqualTo(request.getBytes(ISO_8859_1));
            caller.setTcpNoDelay(true);
            for (byte each : answer.getBytes(ISO_8859_1)) {
                caller.getOutputStream().write(each);
            }
            if (closes) {
                caller.shutdownOutput();
            }
            return result.get();
        }
    }

    @Test
    void eachExpectedAnswerPassesAlsoWhenItComesInPieces() throws Exception {
        for (String answer : List.of("+PONG", "-NOAUTH", "-LOADING")) {
            assertThat(passes("Redis", "PING\r\n", answer, false)).isTrue();
        }
        assertThat(passes("PostgreSQL", "\0\0\0\10\4\322\26\60", "N", false)).isTrue();
        assertThat(passes("MySQL", ")\0\0\1", "greeting\7\0\0\2", false)).isTrue();
        assertThat(passes("NATS", "", "INFO ", false)).isTrue();
    }

    @Test
    void otherAnswerFailsWhenItEndsOrReachesTheLimit() throws Exception {
        assertThat(passes("Redis", "PING\r\n", "-BUSY running a script\r\n", true))
                .isFalse();
        assertThat(passes("NATS", "", "", true)).isFalse();
        assertThat(passes("NATS", "", "x".repeat(4_096), false)).isFalse();
    }

    @Test
    void silentServerFailsAtTheTimeoutButPassesABareConnection() throws Exception {
        int port = server.getLocalPort();
        assertThat(checks.start(ManualChecks.line("Redis", port), 200).get()).isFalse();
        assertThat(checks.start(new TcpPort(port), 20_000).get()).isTrue();
    }
}
