package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.ENDED;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.SupervisorReport;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The wait for a command of whose end there is no proof. */
class FenceTimeTest extends SupervisedGroupFixture {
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
    void epochWaitsForTheGracePeriodOfAnUnheardPodThatWasDeletedByForceOnAReadyNode() {
        deleteByForceWithAGracePeriodOf30Seconds();

        assertThat(epochAfter(31_800)).isEqualTo(1);
        assertThat(epochAfter(300)).isEqualTo(2);
    }

    @Test
    void epochStopsWaitingForThatGracePeriodWhenTheNodeIsNotReady() {
        deleteByForceWithAGracePeriodOf30Seconds();
        assertThat(epochAfter(10_000)).isEqualTo(1);

        cluster.controller.nodes(node -> NodeState.NOT_READY);

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void epochBeginsAtOnceWhenTheSupervisorOfAPodThatWasDeletedByForceHasEnded() {
        deleteByForceWithAGracePeriodOf30Seconds();
        assertThat(epochAfter(2_000, 2)).isEqualTo(1);

        supervisors(ENDED, 2);

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    private void deleteByForceWithAGracePeriodOf30Seconds() {
        training(2);
        cluster.controller.nodes(node -> NodeState.READY);
        CommandFact saves =
                new CommandFact(true, true, false, 30, Optional.empty(), Optional.empty(), RunRules.NONE, false);
        change(2, pod -> pod.command(saves));
        cluster.run(100);
        cluster.pods.remove(uid(2));
        cluster.agentStates.forget(uid(2));
        cluster.run(100);
        agents(FuseState.BURNT, 0, 1);
        supervisors(WAITING, 0, 1);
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
    void forcedDeletionOfAPodThatCannotKnowOfItsEvictionStartsNoSecondFenceTime() {
        training(3);
        losePod1();
        cluster.agentStates.detached(uid(1), cluster.nowNanos);
        cluster.controller.nodes(node -> NodeState.SILENT);
        delete(1, 600);
        epochAfter(10_000);

        Fence.Silence neverTold = new Fence.Silence(cluster.nowNanos, Optional.empty());
        assertThat(cluster.controller
                        .fence()
                        .onDeadNodeUntilNanos(Objects.requireNonNull(cluster.pods.remove(uid(1))), neverTold))
                .isLessThan(cluster.nowNanos);
        cluster.agentStates.forget(uid(1));
        cluster.pod(3, true, false);
        attach(3);
        supervisors(WAITING, 3);

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void newLeaderWaitsForTheFenceTimeBecauseItMayNotKnowADeletedPod() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.BURNT));
        attached(3);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(6_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void groupThatWasCreatedAgainWaitsForTheFenceTimeBecauseItMayNotKnowADeletedPod() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.NONE));
        attached(3);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(6_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void newLeaderCountsTheFenceTimeFromGivingUpAFormingEpoch() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.FORMING));
        cluster.run(10_000);
        attached(3);
        supervisors(WAITING, 0, 1, 2);
        cluster.run(100);

        assertThat(epochAfter(6_900)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }

    @Test
    void epochWithoutALastRankWaitsUntilItsMachineIsOffBecauseFinishedMembersProveNothing() {
        training(2);
        supervisors(SupervisorReport.State.PAUSED, 0, 2);
        cluster.run(100);
        losePod1();
        assertThat(epochAfter(FIVE_MINUTES)).isEqualTo(1);
        assertThat(cluster.state().waitingFor()).contains("cart-1 (the command may still run, and no member can tell");

        cluster.controller.nodes(node -> NodeState.OFF);

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void restoredRosterKeepsTheLongestGrace() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.INTACT));
        attached(3);
        agents(FuseState.INTACT, 0, 1, 2);
        supervisors(RUNNING, 0, 1, 2);
        cluster.run(100);

        assertThat(cluster.rosters(0).getLast().getLongestGraceMilliseconds()).isEqualTo(5_000);
    }

    @Test
    void newLeaderCountsTheFenceTimeOfAnUnknownPodFromTheEndOfItsTakeover() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.INTACT));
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
    void phaseThatThePodCollectorSetsProvesNoEndOfARunningContainer() {
        training(2);
        losePod1();
        change(1, pod -> pod.finished(true));

        assertThat(epochAfter(6_500)).isEqualTo(1);
        assertThat(epochAfter(100)).isEqualTo(2);
    }
}
