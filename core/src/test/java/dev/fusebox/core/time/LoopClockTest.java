package dev.fusebox.core.time;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A loop that starts at 1000 ms. */
class LoopClockTest {
    private static final long MS = 1_000_000L;

    private final LoopClock clock = new LoopClock(1_000 * MS);

    /** Wakes the loop late by {@code byMillis}. Returns the stall in milliseconds. */
    private long late(long clockMillis, long byMillis) {
        clock.expect(clock.at(clockMillis * MS));
        return clock.wake((clockMillis + byMillis) * MS) / MS;
    }

    @Test
    void loopClockFollowsRealTimeWhileTheLoopWakesOnSchedule() {
        clock.expect(1_200 * MS);
        assertThat(clock.wake(1_200 * MS)).isZero();
        assertThat(clock.nowNanos()).isEqualTo(1_200 * MS);
        assertThat(clock.wake(1_900 * MS)).as("what comes is no lateness").isZero();
        assertThat(clock.nowNanos()).isEqualTo(1_900 * MS);
    }

    @Test
    void loopClockExcludesTheTimeByWhichTheLoopWokeLate() {
        assertThat(late(1_100, 400)).isEqualTo(400);
        assertThat(clock.nowNanos()).isEqualTo(1_100 * MS);
        assertThat(clock.wake(1_600 * MS)).isZero();
        assertThat(clock.nowNanos()).isEqualTo(1_200 * MS);
        assertThat(clock.onClock(1_250 * MS)).isEqualTo(1_650 * MS);
        assertThat(clock.onClock(Nanos.NEVER)).isEqualTo(Nanos.NEVER);
    }

    /** An input woke the loop before its deadline. */
    @Test
    void loopClockLosesNoTimeWhenTheLoopWakesBeforeItsDeadline() {
        clock.expect(1_500 * MS);
        assertThat(clock.wake(1_300 * MS)).isZero();
        assertThat(clock.wake(1_800 * MS)).isZero();
        assertThat(clock.nowNanos()).isEqualTo(1_800 * MS);
    }

    @Test
    void loopClockDoesNotCountLatenessOfUpToFiveMillisecondsAsAStall() {
        assertThat(late(1_100, 5)).isZero();
        assertThat(clock.nowNanos()).isEqualTo(1_105 * MS);
        assertThat(late(1_200, 6)).isEqualTo(6);
    }

    @Test
    void lagScoreRisesWithEachWakeUp100MillisecondsLateAndDecaysOverTime() {
        late(1_100, 99);
        assertThat(clock.lagScore()).isZero();
        for (int i = 1; i <= 10; i++) {
            late(1_000 + i * 1_000L, 100);
            clock.wake(1_100 + i * 1_000L);
        }
        long now = 20_000;
        for (int i = 1; i <= 10; i++) {
            late(now, 100);
            now += 100;
            assertThat(clock.lagScore()).isEqualTo(Math.min(i, 8));
        }
        clock.wake((now + 499) * MS);
        assertThat(clock.lagScore()).isEqualTo(8);
        clock.wake((now + 3_999) * MS);
        assertThat(clock.lagScore()).isEqualTo(1);
        clock.wake((now + 4_000) * MS);
        assertThat(clock.lagScore()).isZero();
    }
}
