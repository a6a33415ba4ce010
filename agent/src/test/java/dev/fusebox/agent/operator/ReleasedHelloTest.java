package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.AgentHello;
import org.junit.jupiter.api.Test;

/** An operator of 0.6.0 gives an agent no hard lease, readiness rule or advice unless its hello has these flags. */
class ReleasedHelloTest extends OperatorLinkFixture {
    ReleasedHelloTest() throws Exception {}

    @Test
    void helloHasEveryFlagThatAnOperatorOfTheLastReleaseReads() throws Exception {
        attach(operator.address());

        assertThat(operator.next().getHello())
                .returns(true, AgentHello::getRosterDiffs)
                .returns(true, AgentHello::getAcks)
                .returns(true, AgentHello::getExitQuestions)
                .returns(true, AgentHello::getReadinessAndRanks)
                .returns(true, AgentHello::getRunAdvice)
                .returns(true, AgentHello::getHardLeases)
                .returns(true, AgentHello::getRingSeeds)
                .returns(true, AgentHello::getLeaveLists)
                .returns(true, AgentHello::getDepartures);
    }
}
