package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BusySenderTest {
    private static final TestingAgent.Script DONE = TestingAgent.text("HTTP/1.1 204 No Content\r\n\r\n");

    /** Returns the length of the next mark below that one, and so skips repetitions. */
    private static long nextSecondsBelow(long limit, TestingAgent agent) throws InterruptedException {
        long seconds;
        do {
            seconds = Long.parseLong(agent.nextRequest().replaceFirst("POST /v1/busy .*\"seconds\":(\\d+)}", "$1"));
        } while (seconds >= limit);
        return seconds;
    }

    @Test
    void agentLearnsWhenTheLastOpenMarkEnds() throws Exception {
        try (TestingAgent agent = new TestingAgent(Collections.nCopies(40, DONE).toArray(TestingAgent.Script[]::new))) {
            Busy endless = agent.client().busy(ChronoUnit.FOREVER.getDuration());
            Busy hour = agent.client().busy(Duration.ofHours(1));
            assertThat(nextSecondsBelow(Long.MAX_VALUE, agent)).isBetween(86_000L, 86_400L);
            endless.close();
            endless.close();
            assertThat(nextSecondsBelow(86_000, agent)).isBetween(3_000L, 3_600L);
            hour.close();
            assertThat(nextSecondsBelow(3_000, agent)).isZero();
        }
    }

    @Test
    void markThatTheAgentDroppedIsSentAgainWithoutAnError() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.text(""), DONE, DONE)) {
            Busy mark = agent.client().busy(Duration.ofHours(1));
            assertThat(nextSecondsBelow(Long.MAX_VALUE, agent)).isPositive();
            assertThat(nextSecondsBelow(Long.MAX_VALUE, agent)).isPositive();
            mark.close();
            assertThat(nextSecondsBelow(3_000, agent)).isZero();
        }
    }

    @Test
    void negativeLengthIsRefused() throws Exception {
        try (TestingAgent agent = new TestingAgent()) {
            assertThatIllegalArgumentException().isThrownBy(() -> agent.client().busy(Duration.ofSeconds(-1)));
        }
    }
}
