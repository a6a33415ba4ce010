package dev.fusebox.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.peer.LoopThread;
import dev.fusebox.agent.pod.ApplicationCheck;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ApplicationCheckClientTest {
    private static final InetAddress POD_ADDRESS = InetAddress.ofLiteral("127.0.0.2");

    private final LoopThread loop = new LoopThread();
    private final ServerSocket application = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());

    ApplicationCheckClientTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        application.close();
        loop.close();
    }

    private boolean runCheck(ApplicationCheck.Kind kind) throws Exception {
        return runCheck(kind, 20_000);
    }

    private boolean runCheck(ApplicationCheck.Kind kind, int timeoutMillis) throws Exception {
        return result(kind, timeoutMillis) == CheckAttempt.Result.PASSED;
    }

    private CheckAttempt.Result result(ApplicationCheck.Kind kind, int timeoutMillis) throws Exception {
        CompletableFuture<CheckAttempt.Result> result = new CompletableFuture<>();
        ApplicationCheckClient client = new ApplicationCheckClient(loop.eventLoop(), Optional.of(POD_ADDRESS));
        loop.run(() -> client.start(kind, timeoutMillis, result::complete));
        return result.get(30, TimeUnit.SECONDS);
    }

    @Test
    void checkReachesAServerThatListensOnlyOnThePodsAddress() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 8, POD_ADDRESS)) {
            assertThat(runCheck(new ApplicationCheck.TcpPort(server.getLocalPort())))
                    .isTrue();
            // This server accepts and never answers. Its port on 127.0.0.1 would have refused.
            assertThat(result(new ApplicationCheck.HttpGet("/", server.getLocalPort()), 500))
                    .isEqualTo(CheckAttempt.Result.TIMED_OUT);
            assertThat(result(new ApplicationCheck.GrpcPort(server.getLocalPort()), 2_000))
                    .isEqualTo(CheckAttempt.Result.TIMED_OUT);
        }
    }

    @Test
    void checkSaysThatAClosedPortRefuses() throws Exception {
        try (Socket closed = new Socket()) {
            closed.bind(new InetSocketAddress(POD_ADDRESS, 0));
            assertThat(result(new ApplicationCheck.TcpPort(closed.getLocalPort()), 20_000))
                    .isEqualTo(CheckAttempt.Result.REFUSED);
            assertThat(result(new ApplicationCheck.GrpcPort(closed.getLocalPort()), 20_000))
                    .isEqualTo(CheckAttempt.Result.REFUSED);
        }
    }

    private boolean get(String answer) throws Exception {
        Thread serving = Thread.ofPlatform().daemon().start(() -> {
            try (Socket caller = application.accept()) {
                caller.getInputStream().read(new byte[512]);
                caller.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));
            } catch (IOException over) {
                // The check has ended.
            }
        });
        boolean healthy = runCheck(new ApplicationCheck.HttpGet("/healthz", application.getLocalPort()));
        serving.join(10_000);
        return healthy;
    }

    @Test
    void httpCheckPassesOnlyForAStatusFrom200To399() throws Exception {
        assertThat(get("HTTP/1.1 200 OK\r\n\r\n")).isTrue();
        assertThat(get("HTTP/1.0 302 Found\r\n\r\n")).isTrue();
        assertThat(get("HTTP/1.1 500 Oops\r\n\r\n")).isFalse();
        assertThat(get("HTTP/1.1 404 None\r\n\r\n")).isFalse();
        assertThat(get("220 smtp.example ready\r\n")).isFalse();
        assertThat(get("")).isFalse();
    }

    @Test
    void tcpCheckPassesWhenTheConnectionIsAccepted() throws Exception {
        assertThat(runCheck(new ApplicationCheck.TcpPort(application.getLocalPort())))
                .isTrue();
    }

    @Test
    void tcpHttpAndGrpcChecksFailWhenThePortIsClosed() throws Exception {
        // A bound socket that does not listen keeps other processes off the port.
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            int port = reserved.getLocalPort();
            assertThat(runCheck(new ApplicationCheck.TcpPort(port))).isFalse();
            assertThat(runCheck(new ApplicationCheck.HttpGet("/", port))).isFalse();
            assertThat(runCheck(new ApplicationCheck.GrpcPort(port))).isFalse();
        }
    }

    /** The server accepts and stays silent, as the kernel does for a stalled process. */
    @Test
    void httpAndGrpcChecksFailAtTheTimeoutWhenTheServerIsSilent() throws Exception {
        assertThat(runCheck(new ApplicationCheck.HttpGet("/", application.getLocalPort()), 1_000))
                .isFalse();
        assertThat(runCheck(new ApplicationCheck.GrpcPort(application.getLocalPort()), 1_000))
                .isFalse();
    }
}
