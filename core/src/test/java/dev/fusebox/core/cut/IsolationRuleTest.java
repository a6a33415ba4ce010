package dev.fusebox.core.cut;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IsolationRuleTest {
    private static final long MS = 1_000_000L;
    private static final long TIMEOUT = 1_000 * MS;

    /** One interval until a heartbeat is due, then 700 ms plus the suspicion timeout, or four intervals. */
    @ParameterizedTest
    @CsvSource({"50, 250, 1000", "200, 250, 1150", "200, 5000, 5900", "1000, 1000, 5000", "10000, 10000, 50000"})
    void isolationTimeoutGrowsWithHeartbeatIntervalAndSuspicionTimeout(
            long intervalMillis, long suspicionMillis, long timeoutMillis) {
        assertThat(IsolationRule.timeoutNanos(intervalMillis * MS, suspicionMillis * MS))
                .isEqualTo(timeoutMillis * MS);
    }

    @Test
    void memberWithoutSubjectsIsIsolatedOneTimeoutAfterItsLastContact() {
        assertThat(IsolationRule.isolatedAtNanos(70, new long[] {}, TIMEOUT)).isEqualTo(70 + TIMEOUT);
    }

    /** Times at which each subject was heard last; the last column: since when more than half of them are silent. */
    @ParameterizedTest
    @CsvSource({
        "'5', 5",
        "'5 9', 9",
        "'9 5', 9",
        "'1 5 9', 5",
        "'9 1 5', 5",
        "'1 2 8 9', 8",
        "'1 2 3 8 9', 3",
    })
    void memberIsIsolatedOneTimeoutAfterMoreThanHalfOfItsSubjectsFellSilent(String heard, long since) {
        long[] subjects =
                Arrays.stream(heard.split(" ")).mapToLong(Long::parseLong).toArray();
        assertThat(IsolationRule.isolatedAtNanos(1_000, subjects, TIMEOUT)).isEqualTo(since + TIMEOUT);
    }

    @Test
    void totalSilenceIsolatesMemberEvenIfItsSubjectsWereAddedLater() {
        assertThat(IsolationRule.isolatedAtNanos(70, new long[] {500L, 600L}, TIMEOUT))
                .isEqualTo(70 + TIMEOUT);
    }
}
