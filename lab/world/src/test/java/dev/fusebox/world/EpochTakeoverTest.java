package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new leader continues an epoch whose roster it does not know. */
class EpochTakeoverTest extends Scenario {
    private static final String NO_REPAIR = "'podAction':'None'";

    @Test
    void epochThatWasStoredButNotSentIsNotIntactWhileAFirstMemberReachesNoPeer() {
        SimGroup group = start(NO_REPAIR);
        group.edit("'minMembers':6");
        SimPod blocked = group.pod(5);
        AtomicBoolean stored = new AtomicBoolean();
        world.api.model.watch(change -> {
            if (change.after().at("/status/epoch").asInt() == 2 && !stored.getAndSet(true)) {
                world.after(0, () -> {
                    blocked.setPeersBlocked(true);
                    leader().crash();
                });
            }
        });
        group.pod(0).crash();
        await(stored::get);

        assertThat(world.runUntil(() -> fuse(group).equals("Intact"), 60))
                .as(world::timeline)
                .isFalse();

        blocked.setPeersBlocked(false);
        await(group::isWhole);
    }

    /** The first agent to arrive holds no roster if it belongs to a new pod. */
    @ParameterizedTest
    @CsvSource({"27, false", "300, false", "60, true"})
    void healthyGroupDoesNotBurnWhenItsAgentsReachTheNewLeaderLate(int lateSeconds, boolean newPodIsFirst) {
        SimGroup group = start(NO_REPAIR);
        for (int i = 0; i < 6; i++) {
            replaceAPod(group, 8);
        }
        List<SimPod> late = group.pods();
        leader().crash();
        late.forEach(pod -> pod.operatorBlocked = true);
        group.replicas += newPodIsFirst ? 1 : 0;
        world.run(lateSeconds);
        late.forEach(pod -> pod.operatorBlocked = false);
        world.run(40);

        replaceAPod(group, 70);

        assertThat(group.status().path("epoch").asInt()).as(world::timeline).isEqualTo(1);
        assertThat(group.isWhole()).as(world::timeline).isTrue();
    }

    @Test
    void intactEpochThatWasStoredAsFormingGoesOnWhenItsAgentsAreLate() {
        SimGroup group = world.addGroup("job", 6, NO_REPAIR);
        AtomicBoolean stored = new AtomicBoolean();
        world.api.model.watch(change -> {
            if (change.after().at("/status/fuse").asText().equals("Forming") && !stored.getAndSet(true)) {
                world.operators.groupsDelayed = true;
            }
        });
        world.run(30);
        assertThat(fuse(group)).as(world::timeline).isEqualTo("Forming");
        leader().crash();
        world.operators.groupsDelayed = false;
        group.pods().forEach(pod -> pod.operatorBlocked = true);
        world.run(60);
        group.pods().forEach(pod -> pod.operatorBlocked = false);

        await(group::isWhole);

        assertThat(group.status().path("epoch").asInt()).as(world::timeline).isEqualTo(1);
    }

    private void replaceAPod(SimGroup group, int seconds) {
        group.pod(0).evict();
        world.run(seconds);
    }

    private static String fuse(SimGroup group) {
        return group.status().path("fuse").asText();
    }
}
