package dev.fusebox.operator.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.AgentMessage;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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

            assertThat(agent.hears().getAck().getHardLeases()).isTrue();
        }
    }
}
