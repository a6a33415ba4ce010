package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Evictions while the operator is late. Each draws its own order of hook and exit. */
class PlannedChangesTest extends Scenario {
    private static final int EVICTIONS = 12;

    /** Longer than the time for which a leave makes the other agents wait for their hook. */
    private static final int CALM_SECONDS = 35;

    private void evictInTurn(SimGroup group, Runnable before) {
        for (int i = 0; i < EVICTIONS; i++) {
            before.run();
            group.pod(0).evict();
            world.run(CALM_SECONDS);
            await(group::isWhole);
        }
        assertThat(world.referee.planned.failures()).as(world::timeline).isEmpty();
    }

    @Test
    void evictionIsNoFailureWhenWatchAndHookAreSecondsLate() {
        world.timing.hookSeconds = 5;
        world.timing.watchSeconds = 5;
        SimGroup group = start(EVICT);
        evictInTurn(group, () -> {});
        assertThat(group.status().path("epoch").asInt()).isEqualTo(1);
    }

    @Test
    void evictionIsNoFailureWhileTheLeaderIsPaused() {
        evictInTurn(start(EVICT), () -> leader().pause(3));
    }

    @Test
    void evictionIsNoFailureWhileThereIsNoLeader() {
        evictInTurn(start(EVICT), () -> leader().crash());
    }

    @Test
    void evictionEndsTheEpochWithoutAFailureUnderOnLeaveBurn() {
        world.timing.hookSeconds = 5;
        SimGroup group = world.addGroup("job", 6, EVICT);
        group.edit("'onLeave':'Burn'");
        world.warmUp();
        long before = group.status().path("epoch").asLong();
        evictInTurn(group, () -> {});
        assertThat(group.status().path("epoch").asLong())
                .as(world::timeline)
                .isGreaterThanOrEqualTo(before + EVICTIONS);
    }

    @Test
    void agentOutlastsAShortOutageOfItsNetworkToDeliverItsLeave() {
        world.timing.hookSeconds = 0.1;
        world.timing.exitSeconds = 0.1;
        SimGroup group = world.addGroup("job", 6, EVICT);
        group.edit("'detection':{'heartbeatIntervalMilliseconds':200,'suspicionTimeoutMilliseconds':5000}");
        world.warmUp();
        SimPod pod = group.pod(0);
        leader().lose(60);
        world.operators.groupsDelayed = true;
        pod.evict();
        while (!pod.isTerminating()) {
            world.run(0.001);
        }
        pod.setPeersBlocked(true);
        world.after(1.3, () -> pod.setPeersBlocked(false));
        world.run(CALM_SECONDS);
        assertThat(world.referee.planned.failures()).as(world::timeline).isEmpty();
    }

    @Test
    void crashIsNotifiedWithin120MsWhenTheOperatorAnswers() {
        expectCrashWithin(start(EVICT), 0.12);
    }

    @Test
    void crashIsNotifiedWithinASecondWhileTheLeaderIsPaused() {
        SimGroup group = start(EVICT);
        leader().pause(3);
        expectCrashWithin(group, 1);
    }

    private void expectCrashWithin(SimGroup group, double seconds) {
        List<SimPod> pods = group.pods();
        pods.getFirst().crash();
        world.run(seconds);
        assertThat(world.referee.planned.failures())
                .containsAll(pods.stream()
                        .map(pod -> pod + ": burnt by VERDICT [m0]")
                        .toList());
    }
}
