package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.observe.GroupState;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * The leader is frozen while evictions wait for their last rule. The other replica takes over its cases, and the old
 * leader does nothing when it resumes.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class PausedLeaderIT {
    private static final int MEMBERS = 6;

    /** Longer than the leader's Lease, and too short for the liveness probe to fail. */
    private static final Duration PAUSE = Duration.ofSeconds(22);

    /** A new leader waits for a minute, then for the node's Lease. */
    private static final Duration EVICTED = Duration.ofMinutes(5);

    private static final Duration AFTERWARDS = Duration.ofSeconds(30);

    private final TestGroup group;
    private final Remediation remediation;

    PausedLeaderIT(ClusterFixture fixture) {
        this.group = new TestGroup(
                fixture,
                "e2e-paused-leader",
                MEMBERS,
                Remediation.spec(spec -> spec.put("remediation", Remediation.enforce("Evict", "None"))));
        this.remediation = new Remediation(group);
    }

    @Test
    void standbyTakesOverFromAFrozenLeaderAndEvictsEachLostPodOnce() {
        GroupState intact = group.awaitIntact(MEMBERS);
        remediation.awaitWarmUp();
        String node = remediation.nodeToLose();
        List<MemberPod> lost = remediation.membersOn(node);
        List<MemberPod> others =
                group.workload.pods().stream().filter(p -> !lost.contains(p)).toList();
        String paused = group.fixture.access().operatorPod();
        try {
            group.fixture.cluster().cut(new Target.Node(node));
            group.watch.await("burnt", state -> state.showsBurnOf(intact.epoch()), TestGroup.TIMEOUT);
            remediation.awaitBlockedBy("LeaseNotExpired");
            assertThat(lost).noneMatch(remediation::isDeleted);

            group.fixture.cluster().freeze(new Target.Pod(Chart.NAMESPACE, paused), PAUSE);
            long began = System.nanoTime();
            Remediation.await(
                    "another leads",
                    TestGroup.TIMEOUT,
                    () -> assertThat(group.fixture.access().operatorPod()).isNotEqualTo(paused));
            print("another leads", began);
            Remediation.await("evicted", EVICTED, () -> assertThat(lost).allMatch(remediation::isDeleted));
            print("evicted", began);

            Awaitility.await("nothing more is done")
                    .during(AFTERWARDS)
                    .atMost(AFTERWARDS.plus(TestGroup.TIMEOUT))
                    .untilAsserted(() -> {
                        assertThat(remediation.events().count("ActionTaken")).isEqualTo(lost.size());
                        assertThat(others).noneMatch(remediation::isDeleted);
                    });
            assertThat(group.fixture.access().operatorPod()).isNotEqualTo(paused);
        } finally {
            group.fixture.cluster().heal();
            remediation
                    .events()
                    .all()
                    .forEach(e -> System.out.println("paused leader: " + e.reason() + ": " + e.note()));
        }
    }

    private static void print(String what, long sinceNanos) {
        System.out.printf(
                "paused leader: %s %.1f s after it stood still%n", what, (System.nanoTime() - sinceNanos) / 1e9);
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
