package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.operator.TestOperator;
import dev.fusebox.identity.Pem;
import dev.fusebox.identity.authority.CertificateAuthorities;
import dev.fusebox.proto.v1.OperatorAck;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.Refusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A whole agent tells a waiting application why it is not attached to the operator. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class DetachedAgentTest {
    private static final String AWAIT = "GET /v1/groups/g/await?timeoutMilliseconds=50";

    /** Holds a port and never listens on it. It stays open, because an agent cannot be stopped and keeps dialling. */
    private static final Socket REFUSING = new Socket();

    private static final String REFUSING_ADDRESS = bind(REFUSING);

    private static String bind(Socket socket) {
        try {
            socket.bind(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0));
            return "127.0.0.1:" + socket.getLocalPort();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** The default folders of an agent with an operator belong to the machine. */
    private static RunningAgent agentOf(String operator, String... more) throws Exception {
        Path folder = Files.createTempDirectory(Path.of("target"), "agent");
        List<String> arguments = new ArrayList<>(List.of(more));
        arguments.addAll(List.of("--operator=" + operator, "--state-dir=" + folder, "--files-dir=" + folder));
        return new RunningAgent("127.0.0.1", arguments.toArray(String[]::new));
    }

    /** Returns the first answer to a wait that contains the text. */
    private static String awaitReason(RunningAgent agent, String text) throws IOException {
        String answer = agent.ask(AWAIT);
        while (!answer.contains(text)) {
            answer = agent.ask(AWAIT);
        }
        return answer;
    }

    @Test
    void agentThatCannotConnectNamesTheAddressAndTheUnderlyingError() throws Exception {
        RunningAgent agent = agentOf(REFUSING_ADDRESS);

        assertThat(awaitReason(agent, "io exception: "))
                .contains(
                        "the agent is not attached: no connection to the operator at " + REFUSING_ADDRESS,
                        "NetworkPolicy")
                .doesNotContain("FailureGroup");
    }

    @Test
    void agentThatGetsNoCertificateNamesTheAddressAndTheUnderlyingError() throws Exception {
        // An agent cannot be stopped, and still reads this folder when the test has ended.
        Path identity = Files.createTempDirectory(Path.of("target"), "identity");
        Files.writeString(identity.resolve("token"), "a token");
        Files.writeString(
                identity.resolve("authorities.pem"),
                Pem.encode(CertificateAuthorities.first("cluster.local", Instant.now())
                        .certificates()
                        .get(0)));
        RunningAgent agent = agentOf(REFUSING_ADDRESS, "--identity-dir=" + identity);

        assertThat(awaitReason(agent, "io exception: "))
                .contains("the operator at " + REFUSING_ADDRESS + " gives no certificate", "NetworkPolicy");
    }

    @Test
    void refusedAgentNamesTheRefusalUntilTheOperatorAcceptsIt() throws Exception {
        try (TestOperator operator = new TestOperator(0)) {
            RunningAgent agent = agentOf(operator.address());

            operator.awaitAttached()
                    .onNext(OperatorMessage.newBuilder()
                            .setRefusal(Refusal.newBuilder().setReason("overloaded"))
                            .build());
            assertThat(awaitReason(agent, "refuses")).contains("(overloaded) at " + operator.address());

            operator.awaitAttached()
                    .onNext(OperatorMessage.newBuilder()
                            .setAck(OperatorAck.getDefaultInstance())
                            .build());
            assertThat(awaitReason(agent, "FailureGroup")).doesNotContain("not attached");
        }
    }
}
