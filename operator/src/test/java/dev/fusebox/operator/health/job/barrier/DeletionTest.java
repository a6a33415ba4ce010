package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.ENDED;
import static dev.fusebox.operator.health.job.barrier.TestingFence.running;
import static dev.fusebox.operator.health.job.barrier.TestingFence.supervisor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.barrier.AwaitedPod.Reason;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Until when the command of A may run once its pod is deleted. The kubelet may learn of that 2 s late. */
class DeletionTest {
    private final TestingFence job = running().at(10_000);

    @ParameterizedTest
    @CsvSource({"60, 72000", "5, 24000"})
    void deletedPodMayRunUntilTheLaterOfItsSaveAndItsLease(long graceSeconds, long until) {
        job.delete(A, graceSeconds).lose(A).at(20_000).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void commandIsShownAsTerminatingUntilItsSaveEnds() {
        job.delete(A, 60).endEpoch().burn(A).evaluate();
        job.at(71_999).hear(A).evaluate();
        assertThat(job.awaited(A)).contains(Reason.TERMINATING);

        job.at(72_000).evaluate();
        assertThat(job.awaited(A)).contains(Reason.SLOW_TO_END);
    }

    @ParameterizedTest
    @CsvSource({"READY, 72000", "NOT_READY, 72000", "SILENT, 24000", "OFF, 24000"})
    void lostPodSavesOnlyIfItsKubeletCanLearnOfTheDeletion(NodeState node, long until) {
        job.nodeOf(A, node).delete(A, 60).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void podOnASilentNodeLearnsOfItsDeletionFromTheOperator() {
        job.nodeOf(A, NodeState.SILENT).delete(A, 60).evaluate().lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(72_000);
    }

    @ParameterizedTest
    @CsvSource({"23999, 85999", "24000, 24000"})
    void deletionBeginsASaveOnlyWhileTheCommandMayRun(long deleted, long until) {
        job.lose(A).at(deleted).delete(A, 60).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @ParameterizedTest
    @CsvSource({"900000, 72000", "10000, 72000", "-10000, 52000"})
    void deadlineShortensASaveOnlyBeyondAMinuteOfClockError(long deadline, long until) {
        job.delete(A, 60, deadline).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(until);
    }

    @Test
    void saveWhoseDeadlineIsLongPastIsOver() {
        job.delete(A, 60, -900_000).lose(A);
        assertThat(job.awaited(A)).contains(Reason.FENCED);
    }

    @ParameterizedTest
    @CsvSource({"READY, 72000", "NOT_READY, 24000", "SILENT, 24000"})
    void podDeletedByForceSavesOnlyOnAReadyNodeAndIsThenForgotten(NodeState node, long until) {
        job.nodeOf(A, node).deleteByForce(A).evaluate();
        job.at(until - 1).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(until);

        job.at(until).evaluate();
        assertThat(job.fence.mayHaveStarted(A)).isFalse();
    }

    @Test
    void podDeletedByForceDoesNotSaveIfItsContainerHadEnded() {
        job.containerRuns(A, false).evaluate().deleteByForce(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @Test
    void deletionByForceBeginsNoSaveOnceTheLeaseIsOver() {
        job.lose(A).at(24_000).deleteByForce(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @Test
    void deletionByForceDuringASaveNeedsTheFenceTimeOnceMore() {
        job.suspect(A, VerdictKind.UNREACHABLE).delete(A, 60).lose(A);
        job.at(71_999).deleteByForce(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(85_999);
    }

    @Test
    void podThatGoesAtTheEndOfItsSaveIsNotAwaited() {
        job.delete(A, 60).lose(A).at(72_000).deleteByForce(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @Test
    void supervisorProvesTheEndAlsoAfterItsPodIsGone() {
        job.deleteByForce(A).evaluate().says(A, supervisor(State.ENDED)).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @Test
    void reportCountsAlsoAfterThePodIsGone() {
        job.deleteByForce(A).evaluate().at(71_000).hear(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(74_000);
    }

    @ParameterizedTest
    @CsvSource({"23999, false", "24000, true"})
    void deletionByForceIsCoveredOnceTheLeaseIsOver(long now, boolean covered) {
        job.lose(A).at(now).evaluate();
        assertThat(job.fence.coversForcedDeletion(A)).isEqualTo(covered);
    }

    @Test
    void commandOnADeadNodeNeedsNoWitnessAndSavesOnlyIfItWasTold() {
        job.detach(A).nodeOf(A, NodeState.SILENT).delete(A, 60).endEpoch().evaluate();
        assertThat(job.onDeadNodeUntil(A, 12_000, Optional.empty())).isEqualTo(24_000);
        assertThat(job.onDeadNodeUntil(A, 12_000, Optional.of(11_000L))).isEqualTo(71_000);
    }

    @Test
    void programWithoutASupervisorOnADeadNodeGetsTheTimeoutAndItsGracePeriod() {
        job.add("plain").unsupervised("plain").delete("plain", 60).evaluate();
        assertThat(job.onDeadNodeUntil("plain", 12_000, Optional.empty())).isEqualTo(76_000);
        assertThat(job.onDeadNodeUntil("plain", 12_000, Optional.of(20_000L))).isEqualTo(80_000);
    }

    @Test
    void waitingSupervisorOnADeadNodeGetsTheFenceTime() {
        job.add("new")
                .attach("new", supervisor(State.WAITING))
                .delete("new", 60)
                .evaluate();
        assertThat(job.onDeadNodeUntil("new", 12_000, Optional.empty())).isEqualTo(26_000);
    }
}
