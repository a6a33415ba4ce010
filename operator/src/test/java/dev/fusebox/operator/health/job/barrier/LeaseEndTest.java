package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.B;
import static dev.fusebox.operator.health.job.barrier.TestingFence.C;
import static dev.fusebox.operator.health.job.barrier.TestingFence.D;
import static dev.fusebox.operator.health.job.barrier.TestingFence.FOR_EVER;
import static dev.fusebox.operator.health.job.barrier.TestingFence.running;
import static dev.fusebox.operator.health.job.barrier.TestingFence.supervisor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.barrier.AwaitedPod.Reason;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Until when the command of A may run, without a deletion or a hard lease. */
class LeaseEndTest {
    private final TestingFence job = running();

    @Test
    void commandOfAMemberHasNoDeadline() {
        job.at(500_000).detach(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void lostCommandIsAwaitedForTheFenceTimeAfterItsEpoch() {
        job.at(10_000).lose(A).at(23_999).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
        assertThat(job.awaited(A)).contains(Reason.FENCED);

        job.at(24_000).evaluate();
        assertThat(job.awaited(A)).isEmpty();
    }

    @Test
    void nextEpochDoesNotAwaitItsOwnMembers() {
        job.at(10_000).lose(A);
        assertThat(job.fence.awaited(Set.of(B, C, D)))
                .extracting(AwaitedPod::name)
                .containsExactly(A);
    }

    @ParameterizedTest
    @CsvSource({"20000, 24000, 34000", "20000, 0, 30000", "1000, 5000, 24000"})
    void fenceTimeCoversTheLongestReportOfAnyMember(int grace, int fenceTime, long until) {
        job.says(C, supervisor(State.RUNNING).setGraceMilliseconds(grace).setFenceMilliseconds(fenceTime));
        job.at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void newEpochForgetsTheFenceTimeOfTheLast() {
        job.says(C, supervisor(State.RUNNING).setFenceMilliseconds(90_000)).evaluate();
        job.says(C, supervisor(State.RUNNING)).beginEpoch(2).evaluate();
        job.at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @ParameterizedTest
    @CsvSource({"9000, 23000", "8000, 22000", "3000, 22000"})
    void unreachablePodCountsFromItsFirstSuspicionAtMostHalfATimeoutBeforeTheBurn(long suspected, long until) {
        job.at(suspected).suspect(A, VerdictKind.VERDICT_UNSPECIFIED).evaluate();
        job.at(10_000).suspect(A, VerdictKind.UNREACHABLE).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void verdictAfterTheBurnStillCountsFromHalfATimeoutBeforeIt() {
        job.at(3_000)
                .nodeOf(A, NodeState.OFF)
                .suspect(A, VerdictKind.VERDICT_UNSPECIFIED)
                .evaluate();
        job.at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);

        job.at(15_000).suspect(A, VerdictKind.UNREACHABLE).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(22_000);
    }

    @Test
    void machineThatIsFoundOffLaterCountsFromHalfATimeoutBeforeTheBurn() {
        job.at(3_000).detach(A).suspect(A, VerdictKind.UNREACHABLE).evaluate();
        job.at(10_000).endEpoch().evaluate();
        job.at(15_000).nodeOf(A, NodeState.OFF).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(22_000);
    }

    @Test
    void suspicionDoesNotShortenTheLeaseWithoutABurn() {
        job.at(9_000).detach(A).suspect(A, VerdictKind.UNREACHABLE).evaluate();
        job.at(10_000).drop(A).hear(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void withdrawnSuspicionDoesNotCount() {
        job.at(8_000).suspect(A, VerdictKind.VERDICT_UNSPECIFIED).evaluate();
        job.at(9_000).acquit(A).evaluate();
        job.at(10_000).suspect(A, VerdictKind.UNREACHABLE).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void suspicionOfAnEarlierEpochDoesNotCount() {
        job.at(3_000).suspect(A, VerdictKind.UNREACHABLE).evaluate();
        job.at(9_000).beginEpoch(2).evaluate();
        job.at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(23_000);
    }

    @Test
    void commandMayRunForThreeSecondsAfterItsAgentLastSaidSo() {
        job.at(10_000).endEpoch().burn(A).evaluate();
        assertThat(job.awaited(A)).contains(Reason.ENDING);

        job.at(24_000).hear(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(27_000);
        assertThat(job.awaited(A)).contains(Reason.SLOW_TO_END);

        job.detach(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @ParameterizedTest
    @CsvSource({"9999, 10000, FENCED", "10000, 12999, ENDING", "10000, 13000, FENCED"})
    void commandIsShownAsEndingOnlyByAFreshReportFromAfterItsEpoch(long heard, long now, Reason reason) {
        job.at(heard).hear(A).at(10_000).endEpoch().burn(B).evaluate();
        job.at(now).evaluate();
        assertThat(job.awaited(A)).contains(reason);
    }
}
