package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.RosterMember;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The order in the roster of a JobSet, whose indexes run against its pods' names. */
class ControllerRanksTest {
    private static VirtualCluster jobSet(VirtualCluster cluster) {
        cluster.pods(3);
        cluster.controller.spec(new TestingSpec().controllerRanks().spec());
        index(cluster, 0, "1", "0");
        index(cluster, 1, "0", "10");
        index(cluster, 2, "0", "9");
        return cluster;
    }

    private static void index(VirtualCluster cluster, int number, String job, String completion) {
        Map<String, String> labels = Map.of(
                "app", "cart",
                "jobset.sigs.k8s.io/job-global-index", job,
                "batch.kubernetes.io/job-completion-index", completion);
        cluster.pods.computeIfPresent(
                uid(number), (uid, pod) -> TestingPod.like(pod).labels(labels).fact());
    }

    private static List<Long> orders(VirtualCluster cluster) {
        cluster.run(100);
        cluster.run(100);
        return cluster.rosters(0).getLast().getMembersList().stream()
                .map(RosterMember::getRankOrder)
                .toList();
    }

    @Test
    void membersAreOrderedByTheIndexOfTheirJobAndThenByTheirOwn() {
        assertThat(orders(jobSet(new VirtualCluster()).attachAll())).containsExactly(1_000_001L, 11L, 10L);
    }

    @Test
    void newLeaderKeepsTheOrderOfTheEpoch() {
        VirtualCluster cluster = jobSet(new VirtualCluster(new EpochState(1, Fuse.INTACT)));
        for (int number = 0; number < 3; number++) {
            cluster.attach(number, VirtualCluster.groupReport(1, 1, FuseState.INTACT));
        }
        assertThat(orders(cluster)).containsExactly(1_000_001L, 11L, 10L);
    }

    @Test
    void indexThatIsNoSmallNumberCountsAsZero() {
        VirtualCluster cluster = jobSet(new VirtualCluster());
        index(cluster, 0, "first", "9".repeat(30));
        assertThat(orders(cluster.attachAll())).startsWith(1L);
    }

    @Test
    void groupWithoutTheAnnotationKeepsTheOrderOfTheNames() {
        VirtualCluster cluster = jobSet(new VirtualCluster());
        cluster.controller.spec(VirtualCluster.SPEC);
        assertThat(orders(cluster.attachAll())).containsOnly(0L);
    }
}
