package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.B;
import static dev.fusebox.operator.health.job.barrier.TestingFence.C;
import static dev.fusebox.operator.health.job.barrier.TestingFence.D;
import static dev.fusebox.operator.health.job.barrier.TestingFence.ENDED;
import static dev.fusebox.operator.health.job.barrier.TestingFence.FOR_EVER;
import static dev.fusebox.operator.health.job.barrier.TestingFence.running;
import static dev.fusebox.operator.health.job.barrier.TestingFence.supervisor;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What shows that A may have started a command, and what proves its end. */
class StartAndEndTest {
    @ParameterizedTest
    @CsvSource({"RUNNING, true", "WAITING, true", "PAUSED, true", "ENDED, false"})
    void memberMayStartACommandUnlessItsSupervisorHasEnded(State state, boolean started) {
        TestingFence job =
                new TestingFence().attach(A, supervisor(state)).beginEpoch(1).evaluate();
        assertThat(job.fence.mayHaveStarted(A)).isEqualTo(started);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void supervisorThatHasNotReportedCountsWhileItsContainerRuns(boolean runs) {
        TestingFence job = new TestingFence().attach(A).containerRuns(A, runs);
        job.beginEpoch(1).evaluate();
        assertThat(job.fence.mayHaveStarted(A)).isEqualTo(runs);
    }

    @Test
    void podWithoutASupervisorHoldsNothingUp() {
        TestingFence job = new TestingFence().unsupervised(A).attach(A);
        job.beginEpoch(1).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
        assertThat(job.fence.hasWitness(A)).isTrue();
        assertThat(job.fence.coversForcedDeletion(A)).isTrue();
        assertThat(job.toStore()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"FORMING, true", "INTACT, true", "BURNT, false", "NONE, false"})
    void anyPodMayBeAMemberOfALiveEpochWhoseRosterIsUnknown(Fuse fuse, boolean started) {
        TestingFence job = new TestingFence().attach(A, supervisor(State.WAITING));
        job.inherit(1, fuse).evaluate();
        assertThat(job.fence.mayHaveStarted(A)).isEqualTo(started);
    }

    @ParameterizedTest
    @CsvSource({"true, 9000, true", "false, 2999, true", "false, 3000, false"})
    void commandOutsideAnEpochCountsIfItsContainerRunsOrItsReportIsFresh(boolean runs, long now, boolean started) {
        TestingFence job = new TestingFence().attach(A, supervisor(State.RUNNING));
        job.containerRuns(A, runs).at(now).evaluate();
        assertThat(job.fence.mayHaveStarted(A)).isEqualTo(started);
    }

    @Test
    void terminatingPodThatWasNeverHeardCountsIfItsSupervisedContainerRuns() {
        TestingFence job = new TestingFence().containerRuns(B, false).unsupervised(C);
        job.delete(A, 60).delete(B, 60).delete(C, 60).evaluate();
        assertThat(List.of(A, B, C, D)).filteredOn(job.fence::mayHaveStarted).containsExactly(A);
    }

    @Test
    void podThatReturnsToItsEpochLosesItsDeadline() {
        TestingFence job = running().at(10_000).drop(A).hear(B).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);

        job.members.add(A);
        job.evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void commandHasEndedWhenItsSupervisorSaysSo() {
        TestingFence job = running().says(A, supervisor(State.ENDED)).endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @Test
    void commandHasEndedWhenItsSupervisorTurnsOutToServeAnotherGroup() {
        TestingFence job = running().says(A, supervisor(State.RUNNING).setGroup("other"));
        job.endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @ParameterizedTest
    @CsvSource({"WAITING", "PAUSED"})
    void idleSupervisorProvesTheEndOnlyOnceItsAgentKnowsOfTheBurn(State state) {
        TestingFence job = running().at(10_000).says(A, supervisor(state));
        job.endEpoch().evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);

        job.burn(A).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @Test
    void commandHasEndedWhenItsContainerEndsAfterTheEpoch() {
        TestingFence job = running().at(10_000).lose(A);
        job.containerRuns(A, false).evaluate();
        assertThat(job.mayRunUntil(A)).isEqualTo(ENDED);
    }

    @Test
    void containerThatEndedDuringTheEpochMayHaveRestartedUnseen() {
        TestingFence job = running().containerRuns(A, false).evaluate();
        job.at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void containerThatEndedDuringTheEpochProvesTheEndIfItStaysDown(boolean mayFinish) {
        TestingFence job = running().containerRuns(A, false).evaluate();
        job.finish(A, mayFinish).at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(mayFinish ? ENDED : 24_000);
    }

    @Test
    void phaseOfAPodProvesNoEnd() {
        TestingFence job = running().finish(A, true).at(10_000).lose(A);
        assertThat(job.mayRunUntil(A)).isEqualTo(24_000);
    }
}
