package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DiscardUnknownFieldsParser;
import com.google.protobuf.TextFormat;
import dev.fusebox.operator.Recording;
import dev.fusebox.proto.v1.AgentMessage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Agents of 0.6.0 run for weeks beside this operator. */
@Timeout(60)
class ReleasedAgentsTest {
    private final RecordingListener listener = new RecordingListener();

    private AgentGateway gateway() throws IOException {
        return new AgentGateway(
                0,
                TransportCredentials.insecure(),
                listener,
                AgentAttachGate.OPEN,
                listener::drops,
                listener::quarantined,
                List.of(),
                () -> 0);
    }

    /** Without the flag, such an agent counts an open stream as contact, which weakens the fence. */
    @Test
    void acknowledgementSaysThatTheOperatorKnowsHardLeases() throws IOException, InterruptedException {
        AgentMessage.Builder hello = FakeAgent.hello("a").toBuilder();
        hello.getHelloBuilder().setAcks(true).setAgentVersion("0.6.0");
        try (AgentGateway gateway = gateway();
                FakeAgent agent = new FakeAgent(gateway.port(), true)) {
            agent.send(hello.build());

            assertThat(agent.next().getAck().getHardLeases()).isTrue();
        }
    }

    static List<String> recorded() throws IOException {
        return Files.readAllLines(Recording.MESSAGES.resolve("agent"));
    }

    @ParameterizedTest(name = "line {index}")
    @MethodSource("recorded")
    void agentMessageOfTheLastReleaseKeepsItsMeaningAndIsAccepted(String line) throws IOException {
        String[] bytesAndText = line.split(" ", 2);
        byte[] sent = HexFormat.of().parseHex(bytesAndText[0]);
        AgentMessage.Builder meant = AgentMessage.newBuilder();
        // A field that this release no longer reads is left out on both sides.
        TextFormat.Parser.newBuilder().setAllowUnknownFields(true).build().merge(bytesAndText[1], meant);

        assertThat(DiscardUnknownFieldsParser.wrap(AgentMessage.parser()).parseFrom(sent))
                .isEqualTo(meant.build());
        assertThat(MessageCheck.fault(AgentMessage.parseFrom(sent))).isEmpty();
    }
}
