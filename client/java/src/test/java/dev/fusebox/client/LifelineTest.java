package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class LifelineTest {
    @Test
    void lifelineKeepsItsConnectionUntilItIsClosed() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.held(TestingAgent.stream("held\n")))) {
            Lifeline lifeline = agent.client().lifeline(new Connections());
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/lifeline");
            lifeline.close();
            agent.awaitClosed();
        }
    }

    @Test
    void lifelineReconnectsAfterTheAgentRestarts() throws Exception {
        try (TestingAgent agent = new TestingAgent(
                        TestingAgent.stream("held\n"), TestingAgent.held(TestingAgent.stream("held\n")));
                Lifeline lifeline = agent.client().lifeline(new Connections())) {
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/lifeline");
            assertThat(agent.nextRequest()).isEqualTo("GET /v1/lifeline");
            lifeline.close();
            agent.awaitClosed();
        }
    }
}
