package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.fault.ApiServerDown;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The election and the repairs when the API server is slow or away, for all or for the leader alone. */
class ControlPlaneTest extends Scenario {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void agentsOfALeaderThatAloneLosesTheApiServerReachTheNewLeaderWithin20Seconds(boolean hangs) {
        SimGroup group = start(EVICT);
        Replica first = leader();
        world.api.outagesHang = hangs;
        first.cutOff(900);
        world.run(20);
        assertThat(leader()).isNotSameAs(first);
        assertThat(leader().attachedAgents()).as(world::timeline).isEqualTo(6);
        group.pod(0).setUnhealthy(true);
        expectAfter(90, "evicted m0");
        assertThat(group.isWhole()).as(world::timeline).isTrue();
    }

    @Test
    void podThatACutOffLeaderLeftOutOfTheNextEpochIsEvictedByItsSuccessor() {
        SimGroup group = start(EVICT + ",'actOnPeersOnly':true");
        leader().cutOff(900);
        group.pod(0).killAgent(900);
        expectAfter(120, "evicted m0");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void leaderKeepsItsAgentsWhileTheApiServerIsDownForAll(boolean hangs) {
        SimGroup group = start(EVICT);
        Replica first = leader();
        world.api.outagesHang = hangs;
        new ApiServerDown().inject(world, group.pod(0), 90);
        assertThat(world.runUntil(() -> first.attachedAgents() < 6, 110))
                .as(world::timeline)
                .isFalse();
        assertThat(leader()).isSameAs(first);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noneOfAHundredOutagesOfTenSecondsChangesTheLeader(boolean hangs) {
        world.api.outagesHang = hangs;
        for (int i = 0; i < 100; i++) {
            outage(10, world.random.nextDouble(7, 9));
        }
        assertThat(world.timeline()).containsOnlyOnce("leads, term");
        assertThat(world.operators.leader()).isPresent();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shortOutagesEveryFiftySecondsDoNotBlockARepair(boolean hangs) {
        start(EVICT).pod(0).setUnhealthy(true);
        world.api.outagesHang = hangs;
        outage(5.5, 44.5);
        outage(10, 40);
        expectAfter(0, "evicted m0");
    }

    @Test
    void repairWaitsAfterAnOutageSoThatKubeletsAndWatchesCanCatchUp() {
        start(EVICT).pod(0).setUnhealthy(true);
        outage(25, 0);
        expectAfter(14);
        expectAfter(15, "evicted m0");
    }

    @Test
    void groupThatIsCreatedWhileTheClaimHasExpiredInASlowRenewalForms() {
        world.run(10);
        world.api.latencySeconds = 4.9;
        await(() -> world.operators.leader().isEmpty());
        world.api.latencySeconds = 0;
        SimGroup group = world.addGroup("job", 4, EVICT);
        assertThat(world.runUntil(group::isWhole, 30)).as(world::timeline).isTrue();
        assertThat(world.timeline()).containsOnlyOnce("leads, term");
    }

    private void outage(double downSeconds, double upSeconds) {
        world.api.setUp(false);
        world.run(downSeconds);
        world.api.setUp(true);
        world.run(upSeconds);
    }
}
