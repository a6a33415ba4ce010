package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Grants;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.AgentKilled;
import dev.fusebox.world.fault.AgentStopped;
import dev.fusebox.world.fault.ApiServerDown;
import dev.fusebox.world.fault.LastingFault;
import dev.fusebox.world.fault.NodeCutOff;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What keeps the pods of an unattended job in place. */
class ReplacementRestraintTest extends UnattendedScenario {
    @ParameterizedTest
    @ValueSource(strings = {"'pauseRequests':['work']", "'mode':'DryRun'", "'mode':'Observe'"})
    void ownersWishHoldsUntilItIsWithdrawn(String wish) {
        start();
        job.group.editRemediation(wish);
        inject(LastingFault.NODE_LOST, 0);

        expectAfter(120);
        job.group.editRemediation("'pauseRequests':[],'mode':'Enforce'");
        expectRecoveryWithin(60);
    }

    @ParameterizedTest
    @CsvSource({"NODE_LOST, true", "NODE_LOST, false", "POD_FROZEN, true", "POD_FROZEN, false"})
    void optOutOfThePodOrItsNodeHolds(LastingFault fault, boolean ofPod) {
        start();
        world.api.merge(ofPod ? pod(0).path : node(0).path, OPT_OUT);
        inject(fault, 0);

        expectAfter(120);
    }

    @Test
    void disruptionBudgetHoldsUntilItAllowsTheEviction() {
        start();
        job.group.setEvictionsRefused(true);
        inject(LastingFault.POD_FROZEN, 0);

        expectAfter(120);
        job.group.setEvictionsRefused(false);
        expectRecoveryWithin(120);
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE_LOST", "POD_FROZEN", "BAD_NODE"})
    void grantForAnotherNamespaceAllowsNothing(LastingFault fault) {
        start(UnattendedJob.Shape.of(SimOwner.JOB, 3), 6, new Grants(Set.of(), Set.of("other"), false, false));
        inject(fault, 0);

        expectAfter(120);
    }

    @Test
    void grantAllowsNothingToAGroupWithoutReplace() {
        start();
        job.group.editRemediation("'replace':null,'podAction':'Evict','forceDelete':true");
        inject(LastingFault.NODE_LOST, 0);

        expectAfter(180);
    }

    @Test
    void podActionBesideReplaceRemovesNoPodThatTheRecoveryTableKeeps() {
        start(UnattendedJob.Shape.of(SimOwner.JOB, 3), 6, Grants.DEFAULT);
        job.group.edit("'reform':'Manual','remediation':{'podAction':'Evict','actOnPeersOnly':true}");
        inject(LastingFault.POD_FROZEN, 0);

        expectAfter(240);
        assertThat(job.group.status().path("type").asText()).isEqualTo("DistributedJob");
        assertThat(job.group.status().path("problems").findValuesAsText("reason"))
                .contains("SettingIgnored");
    }

    @Test
    void ordinaryRightsSufficeForAReplacement() {
        start(UnattendedJob.Shape.of(SimOwner.JOB, 3), 6, Grants.DEFAULT);
        inject(LastingFault.NODE_LOST, 0);

        expectRecoveryWithin(50);
    }

    @Test
    void nothingIsRemovedWhileTheOperatorHearsNoNode() {
        start();
        job.requestBurn(pod(0));
        world.run(0.05);
        world.isolate(world.nodes);

        expectAfter(180);
    }

    @Test
    void workingJobStaysWhenAllItsNodesLoseTheControlPlane() {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, 3), 10);
        world.isolate(world.nodes.subList(0, 3));

        expectUndisturbedFor(180);
    }

    @Test
    void workingJobStaysWhenAnAgentLosesTheOperatorWhileItsEpochForms() {
        start();
        job.requestBurn(pod(1));
        for (int tick = 0; tick < 20_000 && !job.job.referee.hasBegun(2); tick++) {
            world.run(0.000_1);
        }
        world.run(0.000_6);
        pod(0).operatorBlocked = true;

        expectAfter(120);
        assertThat(job.group.status().path("fuse").asText()).as(world::timeline).isEqualTo("Forming");
        assertThat(job.job.runsInAllPods()).as(world::timeline).isTrue();
    }

    @Test
    void workingJobStaysWhenAKubeletIsSilent() {
        start();
        node(0).kubeletSilent = true;

        expectUndisturbedFor(120);
    }

    @Test
    void frozenPodsStayOnlyWhileNoAgentIsHeard() {
        start();
        IntStream.range(0, 3).forEach(index -> inject(LastingFault.POD_FROZEN, index));

        expectAfter(120);
        pod(2).setFrozen(false);
        expectRecoveryWithin(150);
        assertThat(actions("")).containsExactlyInAnyOrder("evicted m0", "evicted m1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void podThatStartsSlowlyStays(boolean agentIsLateToo) {
        start();
        job.job.imageReadyAt = world.now() + 240;
        job.workload.onScheduled.add(pod -> pod.startsAt += agentIsLateToo ? 180 : 0);
        inject(LastingFault.POD_FROZEN, 0);

        expectRecoveryWithin(270);
        expectAfter(0, "evicted m0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void networkPolicyThatCutsOffAllAgentsStallsTheGroupAndRemovesNothing(boolean fromOperatorToo) {
        start();
        IntStream.range(0, 3)
                .forEach(index ->
                        inject(fromOperatorToo ? LastingFault.POD_CUT_OFF : LastingFault.POD_PARTITIONED, index));
        job.workload.onScheduled.add(pod -> world.split(List.of(pod)));

        await(this::isStalled, 900);
        expectAfter(60);
    }

    @Test
    void agentImageThatCrashesStallsTheGroupWithoutALoopOfDeletions() {
        start();
        job.workload.onScheduled.add(pod -> pod.agentImageCrashes = true);
        inject(LastingFault.POD_FROZEN, 0);

        await(this::isStalled, 900);
        assertThat(actions("evicted")).as(world::timeline).hasSizeLessThanOrEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 6})
    void groupStaysStalledThroughFurtherReplacementsUntilItsJobRunsAgain(int nodes) {
        start(UnattendedJob.Shape.of(SimOwner.STATEFUL_SET, 3), nodes);
        job.workload.onScheduled.add(pod -> pod.setPeersBlocked(true));
        inject(LastingFault.POD_FROZEN, 0);
        await(this::isStalled, 900);

        assertThat(world.runUntil(() -> !isStalled(), 1_200))
                .as(world::timeline)
                .isFalse();
        assertThat(actions("evicted")).hasSizeGreaterThan(2);

        job.workload.onScheduled.add(pod -> pod.setPeersBlocked(false));
        expectRecoveryWithin(2 * HOUR);
        world.run(5);
        job.crash(pod(1), Crash.EXIT);
        assertThat(world.runUntil(this::isStalled, 60)).as(world::timeline).isFalse();
    }

    @Test
    void runningPodWhoseAgentHasNeverAnsweredStays() {
        start();
        job.workload.onScheduled.add(pod -> LastingFault.POD_CUT_OFF.inject(world, job, pod));
        inject(LastingFault.POD_FROZEN, 0);

        expectAfter(150, "evicted m0");
    }

    @Test
    void slowStartOfAnAgentDoesNotCountAsSilence() {
        start();
        job.workload.onScheduled.add(pod -> {
            pod.operatorBlocked = true;
            pod.setPeersBlocked(true);
            world.after(45, () -> pod.operatorBlocked = false);
            world.after(65, () -> pod.setPeersBlocked(false));
        });
        inject(LastingFault.POD_FROZEN, 0);

        expectAfter(130, "evicted m0");
    }

    @Test
    void podWhoseHeartbeatsArriveStaysAtTheNextCrashAlthoughItsProbesTimeOut() {
        start();
        job.group.pods().forEach(pod -> pod.probesTimeOut = true);
        pod(0).operatorBlocked = true;
        world.run(20);
        pod(0).operatorBlocked = false;
        world.run(40);
        job.job.saveSeconds = OptionalDouble.of(10);
        job.crash(pod(1), Crash.EXIT);

        expectAfter(20);
    }

    @Test
    void eightSecondsWithoutNetworkDisturbNothing() {
        start();
        new NodeCutOff().inject(world, pod(0), 8);

        expectUndisturbedFor(60);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void agentThatIsKilledOrStoppedForTwentySecondsDisturbsNothing(boolean killed) {
        start();
        (killed ? new AgentKilled() : new AgentStopped()).inject(world, pod(0), 20);

        expectUndisturbedFor(70);
    }

    @Test
    void agentsThatDieThreeTimesComeBackInTheirContainersAndDisturbNothing() {
        start();
        for (int round = 0; round < 3; round++) {
            List.of(pod(0), pod(1), pod(2)).forEach(pod -> pod.killAgent(2));
            expectUndisturbedFor(15);
        }

        assertThat(world.api.model.stored(pod(0).path).at("/status/initContainerStatuses/0/restartCount"))
                .hasToString("0");
    }

    @Test
    void jobRecoversWhenAnAgentComesBackInAPodThatTerminates() {
        start();
        job.job.saveSeconds = OptionalDouble.of(8);
        pod(0).evict();
        await(pod(0)::isTerminating, 5);
        world.run(1);
        pod(0).killAgent(2);

        expectRecoveryWithin(90);
        expectForced();
    }

    @Test
    void fiveMinutesWithoutAnOperatorDisturbNothing() {
        start();
        leader().lose(330);
        await(() -> world.operators.leader().isPresent(), 30);
        leader().lose(300);

        expectUndisturbedFor(420);
    }

    @Test
    void fiveMinutesWithoutTheApiServerDisturbNothing() {
        start();
        new ApiServerDown().inject(world, pod(0), 300);

        expectUndisturbedFor(420);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void saveOfNinetySecondsIsNotCutShort(boolean leaderChanges) {
        start(new UnattendedJob.Shape(SimOwner.JOB_SET, 3, 1, 3, 120, false, false), 6);
        job.job.saveSeconds = OptionalDouble.of(90);
        job.crash(pod(0), Crash.EXIT);
        if (leaderChanges) {
            world.after(10, () -> leader().lose(300));
        }

        // A new leader waits for the timeout and the grace before its first epoch.
        expectRecoveryWithin(leaderChanges ? 180 : 100);
        expectAfter(0);
        assertThat(world.timeline()).doesNotContain("SIGKILL");
    }

    private void expectUndisturbedFor(int seconds) {
        expectAfter(seconds);
        assertThat(world.timeline()).doesNotContain("SIGTERM", "SIGKILL");
        assertThat(job.job.runsInAllPods()).as(world::timeline).isTrue();
    }
}
