package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Grants;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.AgentKilled;
import dev.fusebox.world.fault.LastingFault;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An unattended job leaves a node on which it has failed twice, or that other evidence accuses. */
class BadNodeTest extends UnattendedScenario {
    private static final String[] MOVED = {"held n0", "evicted m0"};

    @ParameterizedTest
    @EnumSource
    void jobRunsElsewhereAfterTwoCrashesOnOneNode(SimOwner owner) {
        start(new UnattendedJob.Shape(owner, 3, 1, 3, 30, true, false), 6);
        inject(LastingFault.BAD_NODE, 0);

        expectRecoveryWithin(120);
        expectForced();
        assertThat(job.referee.crashesOn(node(0))).as(world::timeline).isEqualTo(2);
        assertThat(node(0).taints().map(taint -> taint.path("effect").asText())).containsExactly("NoSchedule");
        assertThat(world.operators.events.contains("NodeCordoned")).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"true, EXCEPTION", "false, EXCEPTION", "true, EXIT"})
    void twoCrashesSufficeIfPodsShareTheNode(boolean together, Crash how) {
        start(new UnattendedJob.Shape(SimOwner.JOB_SET, 4, 2, 4, 30, false, false), 6);
        for (int index : List.of(0, 1)) {
            world.run(5);
            job.crash(pod(index), how);
            if (together) {
                job.crash(pod(1 - index), how);
            }
            expectRecoveryWithin(120);
        }

        assertThat(actions("held")).as(world::timeline).containsExactly("held n0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void oneCrashSufficesWithAnUnhealthyDeviceOrAListedCondition(boolean device) {
        start();
        job.group.editRemediation("'nodeConditions':[{'type':'GpuXidError'}]");
        pod(0).unhealthyDevice = device;
        world.api.setCondition(node(0).path, "GpuXidError", device ? "False" : "True");
        expectAfter(30);

        crash(0, Crash.EXCEPTION);
        expectAfter(0, "held n0", "evicted m0");
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.35})
    void drainsCountAgainstNoNodeAlthoughThePeersFailBeforeTheOperatorSeesThem(double peersFailAfterSeconds) {
        start(UnattendedJob.Shape.of(SimOwner.STATEFUL_SET, 3), 6);
        world.timing.watchSeconds = 5;
        for (int drain = 0; drain < 6; drain++) {
            pod(2).evict();
            await(() -> job.runningCommands() < 3, 10);
            world.run(peersFailAfterSeconds);
            List.of(0, 1).forEach(index -> job.crash(pod(index), Crash.LOST_PEER));
            expectRecoveryWithin(120);
            world.run(10);
        }

        expectAfter(0);
        assertThat(world.nodes.stream().flatMap(SimNode::taints))
                .as(world::timeline)
                .isEmpty();
    }

    @Test
    void crashCountsAgainstItsNodeAlthoughTheAgentOfANotifiedPeerIsKilledJustAfterIt() {
        start();
        job.job.saveSeconds = OptionalDouble.of(10);
        job.crash(pod(0), Crash.EXCEPTION);
        world.run(2);
        new AgentKilled().inject(world, pod(1), 3);
        expectRecoveryWithin(120);
        world.run(10);

        crash(0, Crash.EXCEPTION);
        expectAfter(0, MOVED);
    }

    @Test
    void oneCrashOfEachPodMovesNothing() {
        start();
        IntStream.range(0, 3).forEach(index -> crash(index, Crash.EXCEPTION));

        expectAfter(30);
    }

    @Test
    void jobLeavesABadNodeAlthoughTheLeaderChangesBetweenTwoCrashes() {
        start();
        inject(LastingFault.BAD_NODE, 0);
        world.run(1);
        leader().crash();

        expectRecoveryWithin(180);
        // The first crash has not reached the node's record, so the second brings only a new pod.
        expectAfter(0, "evicted m0", "held n0", "evicted m3");
    }

    @Test
    void nodeIsLeftAtASecondCrashTwoHoursLaterAlsoUnderANewLeader() {
        start();
        crash(0, Crash.EXCEPTION);
        // A leader that ends within a second of a failure has not yet written it into the node's record.
        world.run(5);
        leader().crash();
        idle(2 * HOUR);
        crash(0, Crash.EXCEPTION);

        expectAfter(0, MOVED);
    }

    @Test
    void twoCrashesOnOneNodeMoveThePodAlsoIfTheirErrorsDiffer() {
        start();
        crash(0, Crash.STORAGE);
        crash(0, Crash.EXCEPTION);

        expectAfter(30, MOVED);
    }

    @Test
    void podThatCrashesLeavesANodeThatAnotherToolHasCordoned() {
        start();
        node(0).setUnschedulable(true);
        crash(1, Crash.EXIT);
        expectAfter(0);

        crash(0, Crash.EXCEPTION);
        expectAfter(0, "evicted m0");
    }

    @ParameterizedTest
    @EnumSource(names = {"OUT_OF_MEMORY", "OUT_OF_GPU_MEMORY"})
    void runningOutOfMemoryDoesNotCount(Crash how) {
        start();
        IntStream.range(0, 3).forEach(time -> crash(0, how));

        expectAfter(30);
    }

    @Test
    void podThatAloneLosesItsPeersTwiceLeavesItsNode() {
        start();
        crash(0, Crash.REMOTE_ERROR);
        expectAfter(0);

        crash(0, Crash.REMOTE_ERROR);
        expectAfter(0, MOVED);
    }

    @Test
    void requestedBurnsDoNotCount() {
        start();
        for (int time = 0; time < 3; time++) {
            job.requestBurn(pod(0));
            expectRecoveryWithin(60);
        }

        expectAfter(30);
    }

    @ParameterizedTest
    @ValueSource(strings = {OPT_OUT, "{'metadata':{'labels':{'node-role.kubernetes.io/control-plane':''}}}"})
    void podStaysOnANodeThatMustNotBeTainted(String patch) {
        start();
        world.api.merge(node(0).path, patch);
        crashTwice(0);

        expectNodes();
    }

    @Test
    void podThatHasOptedOutStays() {
        start();
        world.api.merge(pod(0).path, OPT_OUT);
        crashTwice(0);

        expectAfter(30);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'pauseRequests':['work']", "'mode':'DryRun'"})
    void jobRestartsInPlaceWhileItsOwnerForbidsActions(String wish) {
        start();
        job.group.editRemediation(wish);
        crashTwice(0);

        expectAfter(30);
    }

    @Test
    void jobRestartsInPlaceIfTheTaintIsRefused() {
        start();
        world.api.failingWebhooks.add(node(0).path);
        crashTwice(0);

        expectAfter(30, "evicted m0");
    }

    @Test
    void jobRestartsInPlaceIfADisruptionBudgetRefusesTheMoveAndIsNotMovedLater() {
        start();
        job.group.setEvictionsRefused(true);
        crashTwice(0);
        job.group.setEvictionsRefused(false);
        world.run(120);

        assertThat(actions("evicted")).as(world::timeline).isEmpty();
    }

    @Test
    void liveNodeIsNotTaintedForANamespaceThatTheAdministratorHasNotNamed() {
        start(UnattendedJob.Shape.of(SimOwner.JOB, 3), 6, Grants.DEFAULT);
        crashTwice(0);

        expectAfter(30, "evicted m0");
    }

    @Test
    void nodeIsReleasedOnlyWhenTheSameErrorHasComeFromThreeNodes() {
        start();
        crashTwice(0);
        crash(1, Crash.EXCEPTION);
        world.run(30);
        expectNodes("held n0");

        crash(2, Crash.EXCEPTION);
        world.run(30);
        expectNodes("held n0", "released n0");
    }

    @ParameterizedTest
    @EnumSource(names = "REPLICA_SET", mode = EnumSource.Mode.EXCLUDE)
    void bugInOneRankTaintsTwoNodesAndLeavesNoTraceOnThem(SimOwner owner) {
        start(UnattendedJob.Shape.of(owner, 3), 6);
        job.alwaysCrash(pod -> pod.index() == 0, Crash.EXCEPTION);

        world.run(180);
        expectTwoNodesTakenAndGivenBack();
    }

    @Test
    void bugInAllRanksTaintsAtMostTwoNodesAndReleasesThem() {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, 3), 20);
        job.job.endsAtFailure = true;
        job.alwaysCrash(pod -> true, Crash.EXCEPTION);

        await(() -> job.group.replicas == 0, 900);
        await(() -> world.nodes.stream().noneMatch(SimNode::isHeld), 700);
        assertThat(actions("held")).as(world::timeline).hasSizeLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @EnumSource(names = {"EXCEPTION", "EXIT", "LOST_PEER"})
    void sameFailureInAllRanksAtOnceMovesNothing(Crash how) {
        start();
        for (int time = 0; time < 3; time++) {
            job.group.pods().forEach(pod -> job.crash(pod, how));
            expectRecoveryWithin(60);
        }

        expectAfter(30);
    }

    @Test
    void rankWhoseFailureFollowedItTaintsNoThirdNodeAlsoUnderANewLeader() {
        start();
        job.alwaysCrash(pod -> pod.index() == 0, Crash.EXCEPTION);
        await(() -> actions("evicted").size() == 2, 90);
        leader().crash();
        world.run(600);

        expectTwoNodesTakenAndGivenBack();
    }

    @Test
    void nodeWithoutASpareIsReopenedSoonThenAfterTenMinutesAndThenIsNotLeft() {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, 3), 3);
        world.operators.busy = true;
        crashTwice(0);
        expectNodes("held n0", "released n0");

        world.run(5);
        job.crash(pod(0), Crash.EXCEPTION);
        world.run(600);
        expectNodes("held n0", "released n0", "held n0");
        expectRecoveryWithin(60);

        crash(0, Crash.EXCEPTION);
        expectAfter(30, "held n0", "evicted m0", "released n0", "held n0", "evicted m3", "released n0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rebootReopensAndClearsANodeThatIsClosedOrAvoided(boolean closed) {
        start();
        node(0).reportNewBoot();
        crashTwice(0);
        idle(closed ? 60 : HOUR + 180);
        assertThat(node(0).taints().map(taint -> taint.path("effect").asText()))
                .as(world::timeline)
                .containsExactly(closed ? "NoSchedule" : "PreferNoSchedule");

        node(0).reportNewBoot();
        await(() -> node(0).taints().findAny().isEmpty(), 30);
        pod(1).evict();
        expectRecoveryWithin(60);
        assertThat(pod(1).node).as(world::timeline).isSameAs(node(0));

        crash(1, Crash.EXCEPTION);
        expectAfter(30, "held n0", "evicted m0", "released n0");
    }

    @Test
    void personReleasesABadNodeByRemovingItsTaint() {
        start();
        crashTwice(0);
        world.api.merge(node(0).path, "{'spec':{'taints':null}}");
        world.run(60);

        pod(1).evict();
        expectRecoveryWithin(60);
        assertThat(pod(1).node).as(world::timeline).isSameAs(node(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void badNodeStaysOutForAnHourAndLongerAfterARelapse(boolean leaderChanges) {
        start();
        inject(LastingFault.BAD_NODE, 0);
        assertThat(secondsHeld(leaderChanges)).as(world::timeline).isBetween(HOUR - 5.0, HOUR + 120.0);
        if (leaderChanges) {
            leader().crash();
        }
        world.run(120);

        // The node is now the last choice, so the next pod lands there only while the others are taken.
        job.workload.scheduler.taken.addAll(world.nodes.subList(4, 6));
        inject(LastingFault.NODE_LOST, 1);
        await(() -> !node(0).pods().isEmpty(), 120);
        job.workload.scheduler.taken.clear();
        assertThat(secondsHeld(leaderChanges)).as(world::timeline).isGreaterThan(1.5 * HOUR);
        assertThat(job.works()).as(world::timeline).isTrue();
    }

    private double secondsHeld(boolean leaderChanges) {
        await(node(0)::isHeld, 180);
        double from = world.now();
        if (leaderChanges) {
            world.after(1_800, () -> leader().crash());
        }
        IdleTime idle = new IdleTime(world, job::works);
        assertThat(idle.runUntil(() -> !node(0).isHeld(), 5 * HOUR, skipped -> {}))
                .as(world::timeline)
                .isTrue();
        return world.now() - from;
    }

    private void idle(int seconds) {
        new IdleTime(world, job::works).runUntil(() -> false, seconds, skipped -> {});
    }

    private void expectTwoNodesTakenAndGivenBack() {
        assertThat(actions("held")).as(world::timeline).hasSize(2);
        assertThat(world.nodes)
                .as(world::timeline)
                .allMatch(node -> node.taints().findAny().isEmpty()
                        && node.history().getLast().isEmpty());
    }

    private void expectNodes(String... actions) {
        assertThat(world.referee.actions())
                .as(world::timeline)
                .filteredOn(action -> !action.startsWith("evicted"))
                .containsExactly(actions);
    }

    private void crashTwice(int index) {
        IntStream.range(0, 2).forEach(time -> crash(index, Crash.EXCEPTION));
    }

    private void crash(int index, Crash how) {
        world.run(5);
        job.crash(pod(index), how);
        expectRecoveryWithin(120);
    }
}
