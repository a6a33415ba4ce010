package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A wave of deletions, in which the operator tells most members of a leave only with its next evaluation. */
class LargeGroupShrinksTest extends Scenario {
    /** The simulated network has 128 hosts. */
    private static final int MEMBERS = 124;

    private static final int SURVIVORS = 70;

    @Test
    void survivorsLearnOfEveryLeaveAndTakeNoneForAFailure() {
        world.timing.watchSeconds = 0.02;
        SimGroup group = world.addGroup("job", MEMBERS, EVICT);
        await(group::isWhole);
        world.run(3);
        long epoch = group.status().path("epoch").asLong();
        List<SimPod> pods = group.pods();
        group.replicas = SURVIVORS;
        for (SimPod pod : pods.subList(SURVIVORS, MEMBERS)) {
            pod.evict();
            world.run(0.05);
        }
        world.run(15);

        assertThat(world.referee.planned.failures()).isEmpty();
        assertThat(group.isWhole()).isTrue();
        assertThat(group.status().path("epoch").asLong()).isEqualTo(epoch);
        assertThat(pods.subList(0, SURVIVORS))
                .allSatisfy(pod ->
                        assertThat(world.referee.planned.leavesSeenBy(pod)).hasSize(MEMBERS - SURVIVORS));
    }
}
