package dev.fusebox.agent.operator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ReconnectBackoffTest {
    private final ReconnectBackoff reconnect = new ReconnectBackoff(new SplittableRandom(1));

    private long longestOf(int tries) {
        long longest = 0;
        for (int i = 0; i < tries; i++) {
            longest = Math.max(longest, reconnect.nextMilliseconds(0));
        }
        return longest;
    }

    @Test
    void reconnectDelayGrowsExponentiallyAndIsZeroAfterALostStream() {
        for (long limit : new long[] {200, 400, 800, 1_600, 3_200, 6_400, 12_800, 25_600, 30_000, 30_000}) {
            assertThat(reconnect.nextMilliseconds(0)).isBetween(0L, limit);
        }
        reconnect.attached();
        assertThat(reconnect.nextMilliseconds(0)).isZero();
        assertThat(reconnect.nextMilliseconds(0)).isBetween(0L, ReconnectBackoff.MAX_MILLISECONDS);
        assertThat(reconnect.nextMillisecondsAfter(5_000)).isBetween(5_000L, 6_000L);
    }

    @Test
    void reconnectDelayOfANewAgentGrowsFromShortToTheMaximum() {
        assertThat(longestOf(3)).isLessThanOrEqualTo(800);
        assertThat(longestOf(100)).isBetween(15_000L, ReconnectBackoff.MAX_MILLISECONDS);
    }

    @Test
    void agentThatLostItsOperatorStreamRetriesQuicklyBeforeBackingOff() {
        reconnect.attached();

        assertThat(reconnect.nextMilliseconds(0)).isZero();
        assertThat(longestOf(40)).isBetween(500L, 2_000L);
        assertThat(longestOf(100)).isBetween(15_000L, ReconnectBackoff.MAX_MILLISECONDS);
    }

    @Test
    void durationOfAFailedAttemptCountsTowardTheReconnectDelay() {
        ReconnectBackoff twin = new ReconnectBackoff(new SplittableRandom(1));
        for (int i = 0; i < 20; i++) {
            assertThat(reconnect.nextMilliseconds(1_000)).isEqualTo(Math.max(0, twin.nextMilliseconds(0) - 1_000));
        }
    }

    @Test
    void reconnectDelayAfterARefusalIsAtMostAFifthLongerThanRequested() {
        for (int i = 0; i < 100; i++) {
            assertThat(reconnect.nextMillisecondsAfter(0)).isZero();
            assertThat(reconnect.nextMillisecondsAfter(200)).isBetween(200L, 240L);
        }
    }
}
