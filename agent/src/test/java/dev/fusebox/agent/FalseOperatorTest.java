package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.identity.Pem;
import dev.fusebox.identity.authority.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole agent, with a server that refuses TLS at the operator's address. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class FalseOperatorTest {
    private static final int TLS_HANDSHAKE = 22;
    private static final int CONNECTIONS = 7;

    /** An agent cannot be stopped, and may still write here when its test ends. */
    private final Path folder = Files.createTempDirectory(Path.of("target"), "false-operator");

    FalseOperatorTest() throws IOException {}

    @Test
    void agentWithATokenNeverFallsBackToPlainTextWhenTlsFails() throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(
                "cluster.local", InstantSource.system().instant(), Duration.ofDays(1));
        Files.writeString(folder.resolve("token"), "a token");
        Files.writeString(folder.resolve("authorities.pem"), Pem.encode(authority.certificate()));
        try (ServerSocket operator = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            AgentCounters counts = new AgentCounters();
            AgentOptions options = new AgentOptions(
                    new MemberId("self"),
                    new AgentOptions.FromOperator(
                            "127.0.0.1:" + operator.getLocalPort(),
                            new PodAgentInfo.Pod("pod", "team", "node"),
                            Optional.of(folder)),
                    Optional.of(InetAddress.getLoopbackAddress()),
                    0,
                    0,
                    0,
                    Optional.of(folder),
                    Optional.empty(),
                    true,
                    false,
                    true);
            Agent.start(options, counts, new BackgroundWriter("files", counts), () -> {});
            for (int number = 0; number < CONNECTIONS; number++) {
                try (Socket connection = operator.accept()) {
                    assertThat(connection.getInputStream().read())
                            .as("connection %d", number)
                            .isEqualTo(TLS_HANDSHAKE);
                }
            }
        }
    }
}
