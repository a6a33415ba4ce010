package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.fault.ApiServerDown;
import dev.fusebox.world.fault.LeaderLost;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A job with the patient settings of the training samples loses a node, under each kind of controller. */
class DeadNodeTest extends Scenario {
    private final List<SimJob> jobs = new ArrayList<>();
    private int size = 4;
    private int graceSeconds = 5;
    private int terminationGraceSeconds = 30;

    @ParameterizedTest
    @EnumSource
    void allRanksRunAgainWithinTwoMinutesAndStayUndisturbedWhenTheNodeReturns(SimOwner owner) {
        SimGroup group = cut(owner, FORCE);
        expectRecoveryWithin(120);
        assertThat(group.status().at("/repairs/actions")).hasSize(1);
        long epoch = group.status().path("epoch").asLong();
        world.run(10);

        node.setCutOff(false);
        expectAfter(60, "evicted m0");
        expectForced("m0");
        assertThat(node.pods()).isEmpty();
        assertThat(group.status().path("epoch").asLong()).isEqualTo(epoch);
    }

    @Test
    void podOfAFrozenNodeIsEvictedOnlyAfterItsPeersHaveBurntTheFuse() {
        SimGroup group = add(SimOwner.JOB_SET, FORCE);
        world.warmUp();
        SimPod pod = group.pod(0);
        node.kubeletSilent = true;
        pod.setFrozen(true);

        await(() -> !world.referee.actions().isEmpty());

        assertThat(group.status().at("/incidents/0/how").asText())
                .as(world::timeline)
                .isEqualTo("Frozen");
        await(() -> jobs.getFirst().referee.latestEpoch() > 1);
        node.kubeletSilent = false;
        pod.setFrozen(false);
        expectRecoveryWithin(5);
    }

    @Test
    void jobThatIsWhollyOnTheNodeIsJudgedWithoutAVerdict() {
        world.nodes.stream().skip(1).forEach(other -> other.setUnschedulable(true));
        SimGroup group = cut(SimOwner.JOB_SET, FORCE);
        expectAfter(120);
        assertThat(group.reason("RemediationAllowed")).as(world::timeline).isEqualTo("BreakerOpen");
    }

    @Test
    void groupsThatShareTheNodeAllRunAgainWithinTwoMinutes() {
        Stream.of(SimOwner.values()).forEach(owner -> add(owner, FORCE));
        world.warmUp();
        node.setCutOff(true);
        expectRecoveryWithin(120);
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB_SET", "LEADER_WORKER_SET"})
    void threePodsOnTheNodeAreOneRepair(SimOwner owner) {
        size = 9;
        world.nodes.stream().skip(3).forEach(spare -> spare.setUnschedulable(true));
        cut(owner, FORCE + ",'maxActions':1");
        expectRecoveryWithin(120);
        expectForced("m0", "m3", "m6");
    }

    @Test
    void twoNodesWithinMaxUnhealthyAreNoStormWhenTheSurvivorsAreDeleted() {
        size = 8;
        cut(SimOwner.LEADER_WORKER_SET, FORCE).edit("'minMembers':2");
        world.nodes.get(1).setCutOff(true);
        world.run(130);
        expectForced("m0", "m1");
    }

    @Test
    void cordonBeforeTheEvictionStillLetsAllRanksRunWithinTwoMinutes() {
        cut(SimOwner.RESTARTING_JOB_SET, FORCE + ",'nodeAction':'Cordon'");
        expectRecoveryWithin(120);
        expectAfter(0, "held n0", "evicted m0");
    }

    @Test
    void longGracePeriodDoesNotDelayAPodThatCannotKnowOfItsDeletion() {
        terminationGraceSeconds = 600;
        cut(SimOwner.PYTORCH_JOB, FORCE);
        expectRecoveryWithin(120);
    }

    @Test
    void podThatWasTerminatingBeforeTheCutKeepsItsGracePeriod() {
        terminationGraceSeconds = 300;
        SimGroup group = add(SimOwner.PYTORCH_JOB, FORCE);
        world.warmUp();
        SimPod pod = group.pod(0);
        pod.evict();
        await(pod::isTerminating);
        node.setCutOff(true);
        world.run(300);
        expectForced();
        expectRecoveryWithin(60);
    }

    @Test
    void forcedDeletionWaitsForTheSupervisorsGrace() {
        graceSeconds = 200;
        cut(SimOwner.LEADER_WORKER_SET, FORCE);
        world.run(260);
        expectForced();
        expectRecoveryWithin(60);
    }

    @ParameterizedTest
    @EnumSource(names = {"JOB_SET", "LEADER_WORKER_SET"})
    void podIsOnlyEvictedUntilTheOwnerSetsForceDelete(SimOwner owner) {
        SimGroup group = cut(owner, EVICT);
        expectAfter(900, "evicted m0");
        expectForced();
        group.editRemediation(FORCE);
        expectRecoveryWithin(30);
    }

    @ParameterizedTest
    @ValueSource(strings = {"'forceDelete':null", "'mode':'DryRun'", "'podAction':'None'", "'pauseRequests':['work']"})
    void ownerStopsTheForcedDeletionAfterTheEviction(String wish) {
        evicted().editRemediation(wish);
        world.run(200);
        expectForced();
    }

    @Test
    void statusNamesTheFenceTimeSoonAfterTheEviction() {
        SimGroup group = evicted();
        world.run(7);
        assertThat(group.reason("RemediationAllowed")).as(world::timeline).isEqualTo("WithinFenceTime");
    }

    @Test
    void nodeThatReturnsWithinTheFenceTimeEndsItsPodItself() {
        evicted();
        node.setCutOff(false);
        expectRecoveryWithin(120);
        expectForced();
    }

    @Test
    void agentThatAnswersAgainVoidsTheEarlierProbes() {
        evicted();
        node.kubeletSilent = true;
        world.run(10);
        node.setCutOff(false);
        world.run(60);
        node.setCutOff(true);
        world.run(300);
        expectForced();
    }

    @Test
    void newLeaderCompletesTheRepairAlthoughNoMemberIsLeftToProbe() {
        SimGroup group = evicted();
        await(() -> group.pods().isEmpty());
        new LeaderLost().inject(world, node.pods().getFirst(), 10);
        expectRecoveryWithin(200);
    }

    @Test
    void earlierProbesOutlastAnOutageOfTheApiServer() {
        SimGroup group = evicted();
        await(() -> group.pods().isEmpty());
        new ApiServerDown().inject(world, node.pods().getFirst(), 60);
        expectRecoveryWithin(260);
    }

    @Test
    void nothingIsForcedInAStormEvenAfterKubernetesHasEvictedThePods() {
        SimGroup group = cut(SimOwner.JOB_SET, FORCE);
        world.nodes.get(1).setCutOff(true);
        expectAfter(700);
        assertThat(group.pods()).hasSize(2);
        expectForced();
    }

    @Test
    void nothingIsForcedWhileOverATenthOfTheNodesAreDead() {
        size = 6;
        cut(SimOwner.JOB_SET, FORCE + ",'maxUnhealthy':'100%'");
        world.nodes.subList(1, 3).forEach(other -> other.setCutOff(true));
        expectAfter(700);
        expectForced();
    }

    @Test
    void podOfAPairIsRemovedOnlyOnceItsNodeIsNotReady() {
        size = 2;
        cut(SimOwner.JOB_SET, FORCE + ",'nodeAction':'Cordon'");
        await(() -> !world.referee.actions().isEmpty());
        assertThat(node.isReady()).as(world::timeline).isFalse();
        expectRecoveryWithin(120);
        expectForced("m0");
    }

    @Test
    void nothingIsForcedWhenOnlyTheKubeletIsSilent() {
        add(SimOwner.LEADER_WORKER_SET, FORCE);
        world.warmUp();
        node.kubeletSilent = true;
        expectAfter(700);
        expectForced();
    }

    @Test
    void forcedDeletionDoesNotBypassADisruptionBudget() {
        cut(SimOwner.JOB_SET, FORCE).setEvictionsRefused(true);
        expectAfter(300);
        expectForced();
    }

    @AfterEach
    void noInvariantIsBroken() {
        assertThat(world.referee.wrongActions()).as(world::timeline).isEmpty();
        assertThat(jobs)
                .flatMap(job -> job.referee.violations())
                .as(world::timeline)
                .isEmpty();
    }

    private SimGroup add(SimOwner owner, String remediation) {
        SimGroup group = world.addGroup(jobs.isEmpty() ? "job" : "other" + jobs.size(), size, remediation);
        group.owner = owner;
        jobs.add(new SimJob(
                world, group, new JobSettings(size, graceSeconds, terminationGraceSeconds, false, false, false)));
        group.edit("""
                'detection':{'suspicionTimeoutMilliseconds':10000,'unresponsiveTimeoutMilliseconds':60000,
                 'refusedTimeoutMilliseconds':0}
                """);
        return group;
    }

    private SimGroup cut(SimOwner owner, String remediation) {
        SimGroup group = add(owner, remediation);
        world.warmUp();
        node.setCutOff(true);
        return group;
    }

    /** Returns a LeaderWorkerSet whose pod on the dead node has just been evicted. */
    private SimGroup evicted() {
        SimGroup group = cut(SimOwner.LEADER_WORKER_SET, FORCE);
        await(() -> !world.referee.actions().isEmpty());
        return group;
    }

    private void expectRecoveryWithin(int seconds) {
        assertThat(world.runUntil(
                        () -> jobs.stream().allMatch(job -> job.referee.latestEpoch() > 1 && job.goesOn()), seconds))
                .as(world::timeline)
                .isTrue();
    }

    private void expectForced(String... pods) {
        assertThat(world.referee.forced.pods()).as(world::timeline).containsExactlyInAnyOrder(pods);
    }
}
