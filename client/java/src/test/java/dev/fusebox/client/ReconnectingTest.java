package dev.fusebox.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.io.IOException;
import java.time.Duration;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ReconnectingTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final VirtualTime time = new VirtualTime();
    private final Connections connections = new Connections();
    private int tries;

    @Test
    void clientDoublesItsRetryDelayAndSoonGivesUpOnAnAgentItNeverReached() {
        Reconnecting lines = new Reconnecting(this::fail, connections, VirtualTime.longest(), time);

        assertThatExceptionOfType(AgentException.class)
                .isThrownBy(lines::line)
                .withMessage("cannot reach the agent: try 7");
        assertThat(time.pausesMillis).containsExactly(50L, 100L, 200L, 400L, 800L, 1600L);
        assertThat(connections.heard).containsExactly("lost: cannot reach the agent: try 1");
    }

    @Test
    void clientThatGaveUpConnectingRetriesAsOftenOnTheNextCall() {
        Reconnecting lines = new Reconnecting(this::fail, connections, VirtualTime.longest(), time);
        assertThatExceptionOfType(AgentException.class).isThrownBy(lines::line);
        assertThatExceptionOfType(AgentException.class).isThrownBy(lines::line);

        assertThat(tries).isEqualTo(14);
        assertThat(connections.heard).hasSize(1);
    }

    @Test
    void clientRetryDelaysAreSpreadByFullJitter() {
        for (int seed = 0; seed < 100; seed++) {
            Reconnecting lines = new Reconnecting(this::fail, connections, new SplittableRandom(seed), time);
            assertThatExceptionOfType(AgentException.class).isThrownBy(lines::line);
        }

        assertThat(time.pausesMillis).allSatisfy(millis -> assertThat(millis).isBetween(1L, 2000L));
        assertThat(time.pausesMillis).anySatisfy(millis -> assertThat(millis).isLessThan(10));
        assertThat(time.pausesMillis).anySatisfy(millis -> assertThat(millis).isGreaterThan(1900));
    }

    @Test
    void clientRetriesForSixMinutesAfterLosingAnAgentItHadReached() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.stream("held\n"))) {
            Reconnecting lines = new Reconnecting(
                    limit -> tries == 0 ? agent.open() : fail(limit), connections, VirtualTime.longest(), time);

            assertThat(lines.line()).isEqualTo("held");
            tries++;
            assertThatExceptionOfType(AgentException.class).isThrownBy(lines::line);
            assertThat(Duration.ofNanos(time.nanos())).isBetween(Duration.ofMinutes(6), Duration.ofSeconds(362));
            assertThat(connections.heard).containsExactly("opened", "lost: lost the agent: it closed the connection");
        }
    }

    @Test
    void clientReopensABrokenStreamAndDropsThePartialLine() throws Exception {
        try (TestingAgent agent = new TestingAgent(TestingAgent.stream("one\ntw"), TestingAgent.stream("three\n"))) {
            Reconnecting lines = new Reconnecting(limit -> agent.open(), connections, VirtualTime.longest(), time);

            assertThat(lines.line()).isEqualTo("one");
            assertThat(lines.line()).isEqualTo("three");
            assertThat(time.pausesMillis).containsExactly(50L);
            lines.close();
            assertThatIllegalStateException().isThrownBy(lines::line);
        }
    }

    private Exchange fail(Duration limit) throws IOException {
        assertThat(limit).isEqualTo(TIMEOUT);
        throw new IOException("try " + ++tries);
    }
}
