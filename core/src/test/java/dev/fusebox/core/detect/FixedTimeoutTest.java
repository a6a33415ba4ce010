package dev.fusebox.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An interval of 200 ms; the subject was last heard at 1000 ms. */
class FixedTimeoutTest {
    private static final long MS = 1_000_000L;

    private static FixedTimeout heard(FixedTimeout detector) {
        detector.heartbeat(1, 1_000 * MS);
        return detector;
    }

    /** A timeout of 800 ms. */
    @ParameterizedTest
    @CsvSource({"1000, 0", "1200, 0.25", "1800, 1", "2600, 2", "1000000, 300"})
    void deadlineDetectorLevelIsTheSilenceDividedByTheTimeout(long millis, double level) {
        assertThat(heard(FixedTimeout.deadline(200 * MS, 800 * MS, 0)).level(millis * MS))
                .isEqualTo(level);
    }

    /** 500 ms to reply: requests follow at 1200, 1400, ... */
    @ParameterizedTest
    @CsvSource({"1000, 0", "1500, 0", "1699, 0", "1700, 1", "1899, 1", "1900, 2", "2100, 3", "3700, 11"})
    void pingDetectorLevelIsTheNumberOfPingsWhoseReplyTimedOut(long millis, double missed) {
        assertThat(heard(FixedTimeout.ping(200 * MS, 500 * MS, 0)).level(millis * MS))
                .isEqualTo(missed);
    }

    @ParameterizedTest
    @CsvSource({"1000, 0", "1199, 0", "1200, 1", "1799, 3", "1800, 4"})
    void roundCountingDetectorLevelIsTheNumberOfWholeIntervalsOfSilence(long millis, double rounds) {
        assertThat(heard(FixedTimeout.rounds(200 * MS, 0)).level(millis * MS)).isEqualTo(rounds);
    }

    @Test
    void pingDetectorPredictsWhenTheThirdReplyWillHaveTimedOut() {
        FixedTimeout ping = heard(FixedTimeout.ping(200 * MS, 500 * MS, 0));
        assertThat(ping.reachesAtNanos(3)).isEqualTo(2_100 * MS);
        assertThat(ping.reachesAtNanos(2.5)).isEqualTo(2_100 * MS);
    }

    @Test
    void deadlineDetectorDoesNotAdaptItsTimeoutToSlowHeartbeats() {
        FixedTimeout deadline = FixedTimeout.deadline(200 * MS, 800 * MS, 0);
        for (int i = 1; i <= 50; i++) {
            deadline.heartbeat(i, i * 700L * MS);
        }
        assertThat(deadline.reachesAtNanos(1)).isEqualTo((50 * 700 + 800) * MS);
    }
}
