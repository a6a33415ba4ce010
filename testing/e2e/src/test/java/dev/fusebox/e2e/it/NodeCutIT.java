package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.observe.GroupState;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A node loses its network. Its peers are notified at once, but repairs wait for the node's Lease. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.REPAIRS + 1)
class NodeCutIT {
    private static final int MEMBERS = 6;

    private final TestGroup group;
    private final Remediation remediation;

    NodeCutIT(ClusterFixture fixture) {
        this.group = new TestGroup(
                fixture,
                "e2e-node-cut",
                MEMBERS,
                Remediation.spec(spec -> spec.put("remediation", Remediation.enforce("Evict", "Cordon")))
                        .andThen(TestGroup::defaultDetection));
        this.remediation = new Remediation(group);
    }

    @Test
    void cutOffNodeIsCordonedAndEmptiedAsItsLeaseExpiresAndUncordonedAfterRecovery() {
        GroupState intact = group.awaitIntact(MEMBERS);
        remediation.awaitWarmUp();
        String node = remediation.nodeToLose();
        List<MemberPod> lost = remediation.membersOn(node);
        long healed;
        try {
            long began = System.nanoTime();
            group.fixture.cluster().cut(new Target.Node(node));
            Remediation.await(
                    "cordoned",
                    TestGroup.TIMEOUT,
                    () -> assertThat(remediation.cordoned(node)).isTrue());
            Instant cordoned = Instant.now();
            long cordonedNanos = System.nanoTime();
            System.out.println("node cut: cordoned after " + seconds(began) + " s");
            assertThat(group.watch.first(state -> state.showsBurnOf(intact.epoch()), TestGroup.TIMEOUT))
                    .hasValueSatisfying(
                            burnt -> assertThat(burnt.arrivedNanos()).isLessThan(cordonedNanos));
            // The cordon waits for half of the Lease's 40 s, and the eviction for all of it.
            Instant renewed = remediation.leaseRenewed(node);
            assertThat(cordoned).isAfter(renewed.plusSeconds(19));

            Remediation.await(
                    "evicted", TestGroup.TIMEOUT, () -> assertThat(lost).allMatch(remediation::isDeleted));
            System.out.println("node cut: evicted after " + seconds(began) + " s");
            assertThat(Instant.now()).isAfter(renewed.plusSeconds(39));
            group.awaitIntactAfter(intact, MEMBERS);
            System.out.println("node cut: intact again after " + seconds(began) + " s");
        } finally {
            healed = System.nanoTime();
            group.fixture.cluster().heal();
            remediation.events().all().forEach(e -> System.out.println("node cut: " + e.reason() + ": " + e.note()));
        }
        Remediation.await(
                "uncordoned",
                TestGroup.TIMEOUT,
                () -> assertThat(remediation.cordoned(node)).isFalse());
        System.out.println("node cut: uncordoned " + seconds(healed) + " s after it healed");
        assertThat(seconds(healed)).isGreaterThan(14);
        remediation.awaitEvents("NodeCordoned", "NodeUncordoned", "ActionTaken");
    }

    private static double seconds(long sinceNanos) {
        return (System.nanoTime() - sinceNanos) / 1e9;
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
