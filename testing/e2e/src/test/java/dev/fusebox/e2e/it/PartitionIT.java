package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.observe.GroupState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A partition that only the peers see, or only Kubernetes, leads to no repair. */
@Tag("long")
@ExtendWith(ClusterExtension.class)
class PartitionIT {
    private static final int MEMBERS = 6;
    private static final int PEER_PORT = 7946;
    private static final int API_PORT = 6443;
    /** One and a half durations of a node's Lease. */
    private static final Duration OBSERVATION = Duration.ofSeconds(60);

    private final TestGroup group;
    private final Remediation remediation;

    PartitionIT(ClusterFixture fixture) {
        this.group = new TestGroup(
                fixture,
                "e2e-partition",
                MEMBERS,
                Remediation.spec(spec -> spec.put("remediation", Remediation.enforce("Evict", "Cordon")))
                        .andThen(TestGroup::defaultDetection));
        this.remediation = new Remediation(group);
    }

    @Test
    void nodeCutOffOnlyFromItsPeersIsReportedAsPartitionAndNotRepaired() {
        GroupState intact = group.awaitIntact(MEMBERS);
        remediation.awaitWarmUp();
        List<MemberPod> pods = group.workload.pods();
        String node = pods.getFirst().node();
        pods.stream()
                .filter(p -> p.node().equals(node))
                .forEach(p -> group.fixture.cluster().cut(pod(p), PEER_PORT));

        group.watch.await("burnt", state -> state.showsBurnOf(intact.epoch()), TestGroup.TIMEOUT);
        GroupState seen = group.watch
                .first(
                        state -> state.condition("RemediationAllowed").reason().equals("PartitionSuspected"),
                        TestGroup.TIMEOUT)
                .orElseThrow(() -> new AssertionError("never PartitionSuspected; newest: " + group.watch.newest()));
        System.out.println("partition: " + seen.condition("RemediationAllowed"));
        remediation.assertNothingIsDoneFor(OBSERVATION);
        assertThat(remediation.cordoned(node)).isFalse();
    }

    @Test
    void cuttingAllAgentsFromEachOtherBurnsTheFuseButRepairsNothing() {
        GroupState intact = group.awaitIntact(MEMBERS);
        group.workload.pods().forEach(p -> group.fixture.cluster().cut(pod(p), PEER_PORT));

        group.watch.await("burnt", state -> state.showsBurnOf(intact.epoch()), TestGroup.TIMEOUT);
        remediation.assertNothingIsDoneFor(OBSERVATION);
    }

    @Test
    void cuttingAllNodesFromTheApiServerCausesNoBurnAndNoRepair() {
        GroupState intact = group.awaitIntact(MEMBERS);
        List<MemberPod> pods = group.workload.pods();
        pods.stream()
                .map(MemberPod::node)
                .distinct()
                .forEach(n -> group.fixture.cluster().cut(new Target.Node(n), API_PORT));
        remediation.assertNothingIsDoneFor(OBSERVATION);
        group.fixture.cluster().heal();

        GroupState after = group.awaitIntact(MEMBERS);
        assertThat(after.epoch()).as("no burn").isEqualTo(intact.epoch());
        assertThat(group.workload.pods()).containsExactlyInAnyOrderElementsOf(pods);
    }

    private Target pod(MemberPod pod) {
        return new Target.Pod(group.workload.namespace(), pod.name());
    }

    @AfterEach
    void healAndRemove() {
        group.fixture.cluster().heal();
        remediation.events().all().forEach(e -> System.out.println("partition: " + e.reason() + ": " + e.note()));
        group.close();
    }
}
