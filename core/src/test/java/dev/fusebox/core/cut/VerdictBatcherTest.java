package dev.fusebox.core.cut;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import org.junit.jupiter.api.Test;

class VerdictBatcherTest {
    private static final MemberId A = new MemberId("a");
    private static final MemberId B = new MemberId("b");
    private static final MemberId C = new MemberId("c");
    private static final long QUIET = VerdictBatcher.QUIET_NANOS;

    private final VerdictBatcher together = new VerdictBatcher();

    @Test
    void verdictsInQuickSuccessionAreReportedAsOneBatchAfterAQuietPeriod() {
        together.add(B, 0);
        together.add(A, QUIET - 1);
        assertThat(together.poll(2 * QUIET - 2)).isEmpty();
        assertThat(together.nextDeadlineNanos()).isEqualTo(2 * QUIET - 1);
        assertThat(together.poll(2 * QUIET - 1))
                .hasValueSatisfying(set -> assertThat(set).containsExactly(A, B));
    }

    @Test
    void verdictReportedInOneBatchIsNotRepeatedInTheNextBatch() {
        together.add(A, 0);
        together.poll(QUIET);
        assertThat(together.poll(10 * QUIET)).isEmpty();
        assertThat(together.nextDeadlineNanos()).isEqualTo(Nanos.NEVER);
        together.add(B, 10 * QUIET);
        assertThat(together.poll(11 * QUIET))
                .hasValueSatisfying(set -> assertThat(set).containsExactly(B));
    }

    /** An endless series of verdicts must not delay the report for ever. */
    @Test
    void verdictBatchIsReportedAtItsMaximumDelayEvenIfVerdictsKeepArriving() {
        for (long now = 0; now < VerdictBatcher.LONGEST_NANOS; now += QUIET / 2) {
            together.add(C, now);
            assertThat(together.poll(now)).isEmpty();
        }
        assertThat(together.poll(VerdictBatcher.LONGEST_NANOS)).isPresent();
    }
}
