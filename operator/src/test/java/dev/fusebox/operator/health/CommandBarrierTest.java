package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.ENDED;
import static dev.fusebox.proto.v1.SupervisorReport.State.PAUSED;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.TestingPod;
import dev.fusebox.operator.roster.TestingSpec;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.RosterMember;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** A group of three pods under fusebox-run, with a grace of 5 s and a fence time of 7 s. */
class CommandBarrierTest {
    private static final CommandFact RUNS = new CommandFact(true, true, false, Optional.empty());
    private static final CommandFact NOT_STARTED = new CommandFact(true, false, false, Optional.empty());
    private static final int FIVE_MINUTES = 300_000;

    private VirtualCluster cluster = new VirtualCluster();

    private void attached(int minMembers) {
        cluster.pods(3).controller.spec(new TestingSpec().minMembers(minMembers).spec());
        for (int i = 0; i < 3; i++) {
            change(i, pod -> pod.command(RUNS));
            attach(i);
        }
    }

    private void attach(int number, GroupReport... known) {
        AgentHello.Builder hello = AgentHello.newBuilder()
                .setMember(uid(number))
                .setNamespace("shop")
                .addAllGroups(List.of(known))
                .setSupervisors(SupervisorReports.getDefaultInstance());
        cluster.agentStates.attached(hello.build(), cluster.nowNanos);
        cluster.controller.reattached(uid(number));
    }

    private void training(int minMembers) {
        attached(minMembers);
        supervisors(WAITING, 0, 1, 2);
        cluster.run(100);
        cluster.run(100);
        agents(FuseState.INTACT, 0, 1, 2);
        supervisors(RUNNING, 0, 1, 2);
        assertThat(cluster.run(100).life()).isEqualTo(new GroupState.EpochState(1, Fuse.INTACT));
        cluster.run(60_000);
    }

    /** Pod 1 falls silent; the others burn the fuse 400 ms after they first suspected it, and end their commands. */
    private void losePod1() {
        cluster.suspects(0, 1, 1);
        cluster.run(0);
        cluster.run(400);
        agents(FuseState.BURNT, 0, 2);
        cluster.accuse(0, 1, 1);
        cluster.accuse(2, 1, 1);
        supervisors(WAITING, 0, 2);
        cluster.run(0);
    }

    private void agents(FuseState fuse, int... numbers) {
        for (int number : numbers) {
            cluster.report(number, 1, fuse);
        }
    }

    private void supervisors(SupervisorReport.State state, int... numbers) {
        for (int number : numbers) {
            supervisor(number, "cart", state);
        }
    }

    private void supervisor(int number, String group, SupervisorReport.State state) {
        SupervisorReports.Builder reports = SupervisorReports.newBuilder();
        reports.addReportsBuilder()
                .setGroup(group)
                .setState(state)
                .setGraceMilliseconds(5_000)
                .setFenceMilliseconds(7_000);
        cluster.agentStates.onContact(uid(number), cluster.nowNanos);
        cluster.agentStates.supervisors(uid(number), reports.build());
    }

    private void change(int number, UnaryOperator<TestingPod> change) {
        cluster.pods.computeIfPresent(
                uid(number), (uid, pod) -> change.apply(TestingPod.like(pod)).fact());
    }

    private void delete(int number, long graceSeconds) {
        Instant deadline = Instant.EPOCH.plusNanos(cluster.nowNanos).plusSeconds(graceSeconds);
        Optional<CommandFact.Deletion> deletion = Optional.of(new CommandFact.Deletion(deadline, graceSeconds));
        change(number, pod -> pod.ending(true).command(new CommandFact(true, true, false, deletion)));
    }

    /** Runs for that long, while the agents of these pods say that their commands still run. Returns the epoch. */
    private long epochAfter(long milliseconds, int... ending) {
        for (long passed = 0; passed < milliseconds; passed += 100) {
            supervisors(RUNNING, ending);
            cluster.run(100);
        }
        return cluster.state().epoch();
    }

    private BarrierStatus lastStatus(int number) {
        return cluster.pushes.stream()
                .filter(push -> push.uid().equals(uid(number)) && push.message().hasBarrier())
                .toList()
                .getLast()
                .message()
                .getBarrier();
    }

    private List<String> founders() {
        cluster.run(0);
        return cluster.rosters(0).getLast().getMembersList().stream()
                .filter(member -> member.getJoinedRevision() == 1)
                .map(RosterMember::getId)
                .toList();
    }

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
    void epochWithoutAnUnreachablePodBeginsTheFenceTimeAfterItWasFirstSuspected() {
        training(2);
        losePod1();

        assertThat(epochAfter(5_000)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).contains("cart-1 (the command may still run, until the fence time");
        // The keep-alive closes the stream of the lost node, which is no sign of a restart.
        cluster.agentStates.detached(uid(1), cluster.nowNanos);
        assertThat(epochAfter(1_500)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
        assertThat(founders()).containsExactly(uid(0), uid(2));
    }

    @Test
    void fenceTimeOfASecondUnreachablePodBeginsWhenItWasFirstSuspectedAlthoughItsVerdictFollowsTheBurn() {
        training(2);
        cluster.suspects(0, 1, 1);
        cluster.suspects(0, 2, 1);
        cluster.run(0);
        cluster.run(400);
        agents(FuseState.BURNT, 0);
        cluster.accuse(0, 1, 1);
        supervisors(WAITING, 0);
        cluster.run(0);
        cluster.accuse(0, 2, 1);
        cluster.pod(3, true, false);
        attach(3);
        supervisors(WAITING, 3);

        assertThat(epochAfter(6_500)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void fenceTimeOfAPodThatWasSuspectedForLongBeginsHalfATimeoutBeforeTheBurn() {
        training(2);
        cluster.suspects(0, 1, 1);
        epochAfter(30_000);
        losePod1();

        assertThat(epochAfter(5_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void epochWithoutAPodDoesNotWaitForTheFenceTimeWhenItsContainerHasTerminated() {
        training(2);
        losePod1();

        change(1, pod -> pod.command(new CommandFact(true, false, true, Optional.empty())));

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void epochWithoutAPodWaitsForTheFenceTimeWhenItsContainerHadTerminatedBeforeTheBurnAndMayHaveRestarted() {
        training(2);
        change(1, pod -> pod.command(new CommandFact(true, false, true, Optional.empty())));
        losePod1();

        assertThat(epochAfter(6_500)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void epochWithoutAPodDoesNotWaitForTheFenceTimeWhenItsSupervisorHasEnded() {
        training(2);
        losePod1();

        supervisors(ENDED, 1);
        cluster.applicationFailed(1);

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void podIsFencedAlthoughTheReportOfItsCommandsStartWasLost() {
        attached(2);
        supervisors(WAITING, 0, 1, 2);
        epochAfter(200);
        agents(FuseState.INTACT, 0, 1, 2);
        cluster.run(100);
        losePod1();

        assertThat(epochAfter(6_000)).isEqualTo(1);
        assertThat(epochAfter(1_000)).isEqualTo(2);
    }

    @Test
    void epochWaitsForTheFenceTimeAfterAPodWasDeletedByForce() {
        training(2);
        cluster.pods.remove(uid(2));
        cluster.agentStates.forget(uid(2));
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(6_800)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).startsWith("cart-2 (");
        assertThat(epochAfter(300)).isEqualTo(2);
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
    void deletionOfAPodWhoseFenceTimeHasPassedCausesNoFurtherWait() {
        training(3);
        losePod1();
        epochAfter(30_000);
        delete(1, 600);

        cluster.pod(3, true, false);
        attach(3);
        supervisors(WAITING, 3);

        assertThat(epochAfter(200)).isEqualTo(2);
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
    void agentOfAnEarlierReleaseGetsNoBarrierMessageAndTheFixedDelayAfterABurn() {
        training(3);
        cluster.attach(1, VirtualCluster.groupReport(1, 1, FuseState.INTACT));
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 2);

        assertThat(epochAfter(1_000)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
        assertThat(cluster.pushes)
                .noneMatch(push -> push.uid().equals(uid(1)) && push.message().hasBarrier());
    }

    @Test
    void supervisorsOfAnEarlierReleaseOrOfAnotherGroupAreNotAwaited() {
        attached(3);
        supervisors(WAITING, 0);
        supervisor(1, "another", RUNNING);
        cluster.agentStates.supervisors(
                uid(2), SupervisorReports.newBuilder().setEarlierRelease(true).build());

        assertThat(epochAfter(100)).isEqualTo(1);
    }

    @Test
    void newLeaderWaitsForTheFenceTimeBecauseItMayNotKnowADeletedPod() {
        cluster = new VirtualCluster(new GroupState.EpochState(1, Fuse.BURNT));
        attached(3);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(6_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void groupThatWasCreatedAgainWaitsForTheFenceTimeBecauseItMayNotKnowADeletedPod() {
        cluster = new VirtualCluster(new GroupState.EpochState(1, Fuse.NONE));
        attached(3);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(6_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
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
    void newLeaderCountsTheFenceTimeOfAnUnknownPodFromTheEndOfItsTakeover() {
        cluster = new VirtualCluster(new GroupState.EpochState(1, Fuse.INTACT));
        cluster.run(10_000);
        attached(3);
        agents(FuseState.INTACT, 0, 1, 2);
        supervisors(RUNNING, 0, 1, 2);
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(6_800)).isEqualTo(1);
        assertThat(epochAfter(300)).isEqualTo(2);
    }

    @Test
    void newLeaderWaitsForATerminatingPodWhoseAgentItHasNeverHeard() {
        cluster = new VirtualCluster(new GroupState.EpochState(1, Fuse.BURNT));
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
