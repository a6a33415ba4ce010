package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.WatchedRanks;
import dev.fusebox.world.cluster.WatchedRanks.Lock;
import dev.fusebox.world.fault.LastingFault;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plays hangs, and restarts that do not get going, through the real agents and operator. */
class LifelessRestartTest extends UnattendedScenario {
    private static final int LIMIT = 30;

    @ParameterizedTest
    @CsvSource({"JOB_SET, BEFORE_RENDEZVOUS", "JOB_SET, AFTER_SET_UP", "RESTARTING_JOB_SET, BEFORE_RENDEZVOUS"})
    void jobThatMeetsItsOwnLockGetsNewPods(SimOwner owner, Lock lock) {
        WatchedRanks ranks = startWatched(owner, LIMIT);
        List<SimPod> old = List.copyOf(job.group.pods());
        ranks.lock = pod -> old.contains(pod) ? lock : Lock.NONE;
        restart();

        expectAfter(LIMIT - 2);
        await(() -> job.works() && job.group.pods().stream().noneMatch(old::contains), 60);
        List<SimPod> fresh = List.copyOf(job.group.pods());
        world.run(2 * LIMIT);
        assertThat(job.group.pods()).as(world::timeline).isEqualTo(fresh);
        assertThat(actions("held")).isEmpty();
        expectForced();
    }

    @Test
    void newLeadersGiveALifelessJobNewPodsExactlyOnce() {
        startWatched(SimOwner.JOB_SET, LIMIT).lock = pod -> Lock.BEFORE_RENDEZVOUS;
        restart();
        for (int time = 0; time < 2; time++) {
            leader().crash();
            expectAfter(180, "evicted m0", "evicted m1", "evicted m2");
        }
    }

    @Test
    void lockOnAVolumeCostsOneSetOfPodsAndThenStalls() {
        startWatched(SimOwner.JOB_SET, LIMIT).lock = pod -> Lock.BEFORE_RENDEZVOUS;
        restart();
        world.run(120);
        restart();

        await(this::isStalled, 630);
        assertThat(job.group.reason("Stalled")).isEqualTo("LifelessRestart");
        expectAfter(0, "evicted m0", "evicted m1", "evicted m2");
    }

    @ParameterizedTest
    @CsvSource(
            quoteCharacter = '"',
            value = {"0, 'replace':true", "30, 'mode':'Observe'", "30, 'mode':'DryRun'", "30, 'pauseRequests':['me']"})
    void jobWithoutTheFieldOrTheRightKeepsItsPodsAndStallsAfterTenMinutes(int limit, String remediation) {
        WatchedRanks ranks = startWatched(SimOwner.JOB_SET, limit);
        job.group.editRemediation(remediation);
        ranks.lock = pod -> Lock.BEFORE_RENDEZVOUS;
        restart();

        world.run(590);
        assertThat(job.group.reason("Stalled")).isNotEqualTo("LifelessRestart");
        expectAfter(40);
        assertThat(job.group.reason("Stalled")).as(world::timeline).isEqualTo("LifelessRestart");
    }

    @Test
    void jobThatHasNeverWorkedKeepsItsPods() {
        start();
        setLimit(LIMIT);
        WatchedRanks ranks = new WatchedRanks(world, job);
        ranks.lock = pod -> Lock.BEFORE_RENDEZVOUS;
        restart();

        expectAfter(3 * LIMIT);
    }

    @Test
    void secondNamedPauseMovesThePodAndNewPodsKeepTheLongerLimit() {
        WatchedRanks ranks = startWatched(SimOwner.RESTARTING_JOB_SET, LIMIT);
        List<SimPod> old = List.copyOf(job.group.pods());
        expectBurnAfter(ranks, LIMIT);
        expectAfter(0);
        expectBurnAfter(ranks, 2 * LIMIT);
        expectAfter(20, "held n0", "evicted m0");
        assertThat(job.group.pods()).doesNotContainAnyElementsOf(old);

        expectBurnAfter(ranks, 4 * LIMIT);
    }

    @Test
    void newPodsKeepTheLongerLimitWhenTheLeaderIsLostTogetherWithANode() {
        WatchedRanks ranks = startWatched(SimOwner.RESTARTING_JOB_SET, LIMIT);
        List<SimPod> old = List.copyOf(job.group.pods());
        expectBurnAfter(ranks, LIMIT);
        leader().lose(60);
        inject(LastingFault.NODE_LOST, 1);
        expectRecoveryWithin(300);
        assertThat(job.group.pods()).doesNotContainAnyElementsOf(old);
        world.run(20);

        expectBurnAfter(ranks, 2 * LIMIT);
    }

    private void expectBurnAfter(WatchedRanks ranks, int seconds) {
        double from = world.now();
        ranks.hang();
        long epoch = job.job.referee.latestEpoch();
        await(() -> !job.works() || job.job.referee.latestEpoch() > epoch, seconds + 5);
        assertThat(world.now() - from).as(world::timeline).isGreaterThanOrEqualTo(seconds);
        await(job::works, 60);
        world.run(20);
    }

    private WatchedRanks startWatched(SimOwner owner, int limit) {
        start(UnattendedJob.Shape.of(owner, 3), 6);
        setLimit(limit);
        WatchedRanks ranks = new WatchedRanks(world, job);
        world.run(20);
        return ranks;
    }

    private void setLimit(int seconds) {
        job.group.edit("'detection':{'hang':{'burnWhenLifelessAfterSeconds':" + seconds + "}}");
    }

    private void restart() {
        job.requestBurn(pod(1));
        expectRecoveryWithin(20);
    }
}
