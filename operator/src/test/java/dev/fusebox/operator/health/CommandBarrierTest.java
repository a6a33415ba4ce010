package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.ENDED;
import static dev.fusebox.proto.v1.SupervisorReport.State.PAUSED;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReports;
import org.junit.jupiter.api.Test;

/** The wait for supervisors and for commands that end. */
class CommandBarrierTest extends SupervisedGroupFixture {
    @Test
    void nextEpochBeginsWithoutADelayWhenEverySupervisorWaits() {
        training(3);
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 1, 2);

        cluster.run(1);

        assertThat(cluster.run(1).epoch()).isEqualTo(2);
        assertThat(founders()).hasSize(3);
        assertThat(cluster.rosters(0).getLast().getLongestGraceMilliseconds()).isEqualTo(5_000);
    }

    @Test
    void nextEpochWaitsForACommandThatStillRunsAndStatusAndSupervisorsNameItsPod() {
        training(2);
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 1, 2);

        assertThat(epochAfter(4_000, 0)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).isEqualTo("cart-0 (the command of the last epoch is still ending)");
        assertThat(lastStatus(1).getWaitingFor()).isEqualTo(cluster.state().waitingFor());
        assertThat(lastStatus(1).getExemptFromWait()).isTrue();

        assertThat(epochAfter(30_000, 0)).isEqualTo(1);
        assertThat(lastStatus(1).getWaitingFor()).contains("cart-0 (the command has outlasted its --grace");
        assertThat(lastStatus(1).getExemptFromWait()).isFalse();

        supervisors(WAITING, 0);
        assertThat(epochAfter(100)).isEqualTo(2);
        assertThat(founders()).hasSize(3);
    }

    @Test
    void agentThatHasMissedTheBurnIsToldThatItsEpochIsOver() {
        training(3);
        losePod1();

        epochAfter(1_100);

        assertThat(lastStatus(1).getEndedEpoch()).isEqualTo(1);
    }

    @Test
    void epochWaitsForATerminatingPodUntilItsSupervisorHasEnded() {
        training(2);
        delete(2, 60);
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(40_000)).isEqualTo(1);
        assertThat(lastStatus(0).getWaitingFor()).startsWith("cart-2 (the pod terminates");
        assertThat(lastStatus(0).getExemptFromWait()).isTrue();
        supervisors(ENDED, 2);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void epochWaitsForASilentTerminatingPodOnlyUntilItsDeletionDeadline() {
        training(2);
        delete(2, 60);
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(60_000)).isEqualTo(1);
        assertThat(epochAfter(2_100)).isEqualTo(2);
    }

    @Test
    void firstEpochWaitsForAContainerThatHasNotStartedForAsLongAsMinMembersNeedsIt() {
        attached(3);
        change(2, pod -> pod.command(NOT_STARTED));
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(2 * FIVE_MINUTES)).isZero();
        assertThat(lastStatus(0).getWaitingFor()).isEqualTo("cart-2 (the application's container has not started)");
        assertThat(lastStatus(0).getExemptFromWait()).isTrue();

        supervisors(WAITING, 2);
        assertThat(epochAfter(100)).isEqualTo(1);
    }

    @Test
    void elasticGroupGoesOnAfterFiveMinutesWithoutAContainerThatHasNotStarted() {
        attached(2);
        change(2, pod -> pod.command(NOT_STARTED));
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(FIVE_MINUTES)).isZero();
        assertThat(epochAfter(200)).isEqualTo(1);
        assertThat(founders()).containsExactly(uid(0), uid(1));
    }

    @Test
    void podWhoseScriptNeverCallsTheSupervisorBecomesAMemberAfterFiveMinutes() {
        attached(3);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(FIVE_MINUTES)).isZero();
        assertThat(epochAfter(200)).isEqualTo(1);
    }

    @Test
    void nextEpochWaitsForASupervisorThatBacksOff() {
        training(2);
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 1);
        supervisors(PAUSED, 2);

        assertThat(epochAfter(30_000)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).isEqualTo("cart-2 (fusebox-run pauses after repeated failures)");
    }

    @Test
    void nextEpochWaitsForTheSupervisorOfARestartedAgentThatThePodSpecDoesNotName() {
        training(2);
        change(1, pod -> pod.command(CommandFact.PLAIN));
        agents(FuseState.BURNT, 0, 2);
        supervisors(WAITING, 0, 2);
        attach(1, VirtualCluster.groupReport(1, 1, FuseState.BURNT));

        assertThat(epochAfter(20_000)).isEqualTo(1);
        supervisors(WAITING, 1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void supervisorsThatHaveSteppedAsideOrServeAnotherGroupAreNotAwaited() {
        attached(3);
        supervisors(WAITING, 0);
        supervisor(1, "another", RUNNING);
        cluster.agentStates.supervisors(
                uid(2), SupervisorReports.newBuilder().setSteppedAside(true).build());

        assertThat(epochAfter(100)).isEqualTo(1);
    }

    @Test
    void newGroupWaitsForATerminatingPodWhoseAgentReportedARunningCommandLongAgo() {
        attached(2);
        supervisors(RUNNING, 2);
        cluster.nowNanos += 60_000_000_000L;
        delete(2, 30);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(20_000)).isZero();
        supervisors(ENDED, 2);
        assertThat(epochAfter(100)).isEqualTo(1);
    }

    @Test
    void newLeaderWaitsForATerminatingPodWhoseAgentItHasNeverHeard() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.BURNT));
        attached(2);
        cluster.agentStates.forget(uid(2));
        delete(2, 30);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(30_000)).isEqualTo(1);
        assertThat(epochAfter(2_200)).isEqualTo(2);
    }

    @Test
    void barrierOpensWhileTheApiServerIsDown() {
        training(3);
        cluster.apiServer = false;
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(300)).isEqualTo(2);
    }

    @Test
    void formingEpochIsGivenUpWhenItLosesAMemberThatMayHaveStartedItsCommand() {
        attached(2);
        supervisors(WAITING, 0, 1, 2);
        epochAfter(200);
        agents(FuseState.FORMING, 0, 1);
        cluster.pods.remove(uid(2));

        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.NONE);
        assertThat(epochAfter(6_800)).isEqualTo(1);
        assertThat(epochAfter(300)).isEqualTo(2);
    }

    @Test
    void formingEpochIsGivenUpWhenAMemberRestartsAndTheNextWaitsForItsSupervisor() {
        attached(3);
        supervisors(WAITING, 0, 1, 2);
        epochAfter(200);
        agents(FuseState.FORMING, 0, 1);

        attach(2);

        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.NONE);
        assertThat(epochAfter(20_000)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).startsWith("cart-2 (");
        supervisors(WAITING, 2);
        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void supervisorsAreToldWhenFinishedMembersLeaveFewerThanMinMembers() {
        training(3);
        change(2, pod -> pod.finished(true));
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1);
        supervisors(WAITING, 0, 1);

        epochAfter(1_200);

        assertThat(lastStatus(0).getCannotBegin()).isTrue();
    }

    @Test
    void supervisorsKeepWaitingWhenAFailedPodCanBeReplacedAlthoughAnotherHasFinished() {
        training(2);
        change(2, pod -> pod.finished(true));
        cluster.run(100);
        change(1, pod -> pod.failed("OOMKilled"));
        cluster.run(100);
        agents(FuseState.BURNT, 0);
        supervisors(WAITING, 0);

        epochAfter(1_200);

        assertThat(lastStatus(0).getCannotBegin()).isFalse();
    }
}
