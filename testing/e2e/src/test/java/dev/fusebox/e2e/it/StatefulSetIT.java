package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.observe.GroupState;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Pods of StatefulSets on an unreachable node. Without forceDelete, Fusebox evicts none. A pod that a person deletes
 * keeps its name until the node returns, and the status reports that. If a pod was deleted by force before its
 * eviction, its replacement of the same name is left alone.
 */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class StatefulSetIT {
    private static final int MEMBERS = 3;
    private static final Duration OBSERVATION = Duration.ofSeconds(60);

    private final ClusterFixture fixture;
    private final TestGroup marked;
    private final TestGroup replaced;

    StatefulSetIT(ClusterFixture fixture) {
        this.fixture = fixture;
        this.marked = group("e2e-stateful", false);
        this.replaced = group("e2e-recreated", true);
    }

    private TestGroup group(String namespace, boolean forceDelete) {
        Map<String, Object> settings = Remediation.enforce("Evict", "None");
        settings.put("forceDelete", forceDelete);
        return new TestGroup(
                fixture,
                namespace,
                MEMBERS,
                SampleWorkload.Owner.STATEFUL_SET,
                Remediation.spec(spec -> spec.put("remediation", settings)));
    }

    @Test
    void stuckStatefulSetPodIsReportedAndARecreatedPodOfTheSameNameIsNotEvicted() {
        GroupState intact = marked.awaitIntact(MEMBERS);
        replaced.awaitIntact(MEMBERS);
        Remediation remediation = new Remediation(marked);
        remediation.awaitWarmUp();
        String node = remediation.nodeToLose();
        MemberPod lost = on(node, marked);
        MemberPod removed = on(node, replaced);
        try {
            fixture.cluster().cut(new Target.Node(node));
            // The eviction is now waiting for the node's Lease.
            new Remediation(replaced).awaitBlockedBy("LeaseNotExpired");
            schedulable(node, false);
            replaced.workload.forceDeletePod(removed.name());

            remediation.awaitBlockedBy("NeedsForceDelete");
            remediation.assertNothingIsDoneFor(OBSERVATION);
            fixture.access()
                    .client()
                    .pods()
                    .inNamespace(marked.workload.namespace())
                    .withName(lost.name())
                    .delete();
            GroupState stalled = marked.watch.await(
                    "said to be stalled",
                    state -> state.condition("Stalled").reason().equals("ReplacementsCannotStart"),
                    TestGroup.TIMEOUT);
            System.out.println("stateful set: " + stalled.condition("Stalled").message());
            assertThat(stalled.condition("Stalled").message()).contains(lost.name(), node);

            replaced.awaitIntact(MEMBERS);
            MemberPod other = replaced.workload.pods().stream()
                    .filter(p -> p.name().equals(removed.name()))
                    .findFirst()
                    .orElseThrow();
            assertThat(other.uid()).isNotEqualTo(removed.uid());
            new Remediation(replaced).assertNothingIsDoneFor(OBSERVATION);
        } finally {
            fixture.cluster().heal();
            schedulable(node, true);
            Stream.of(marked, replaced)
                    .forEach(group -> new Remediation(group)
                            .events()
                            .all()
                            .forEach(e -> System.out.println(
                                    group.workload.namespace() + ": " + e.reason() + ": " + e.note())));
        }
        GroupState again = marked.watch.await(
                "intact again once the node is back",
                state -> state.isIntact(MEMBERS) && state.epoch() > intact.epoch(),
                TestGroup.TIMEOUT);
        assertThat(again.condition("Stalled").status()).isEqualTo("False");
    }

    private static MemberPod on(String node, TestGroup group) {
        return group.workload.pods().stream()
                .filter(p -> p.node().equals(node))
                .findFirst()
                .orElseThrow();
    }

    private void schedulable(String node, boolean yes) {
        fixture.access().client().nodes().withName(node).edit(n -> {
            n.getSpec().setUnschedulable(yes ? null : true);
            return n;
        });
    }

    @AfterAll
    void remove() {
        marked.close();
        replaced.close();
    }
}
