package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What the agents of a serving group of three are told about their readiness probes. */
class ReadinessRulesTest {
    private static final int WITHDRAWN = -1;

    private final VirtualCluster cluster = new VirtualCluster();

    ReadinessRulesTest() {
        cluster.controller.spec(new TestingSpec().minMembers(3).groupReadiness().spec());
    }

    private List<Integer> sizes(int number) {
        return cluster.pushes.stream()
                .filter(push -> push.uid().equals(uid(number)) && push.message().hasReadiness())
                .map(push -> push.message().getReadiness())
                .map(rule -> rule.hasFullSize() ? rule.getFullSize() : WITHDRAWN)
                .toList();
    }

    @Test
    void firstPodGetsTheRuleOncePerStreamBeforeAnyEpoch() {
        cluster.pods(1).attachAll().run(100);
        cluster.run(100);
        assertThat(sizes(0)).containsExactly(3);

        cluster.attachAll().run(100);
        assertThat(sizes(0)).containsExactly(3, 3);
        assertThat(cluster.rosters(0)).isEmpty();
    }

    @Test
    void changedBasisReachesTheAgents() {
        cluster.pods(1).attachAll().run(100);
        cluster.controller.spec(
                new TestingSpec().minMembers(3).readinessByConnections().spec());
        cluster.run(100);
        assertThat(cluster.pushes)
                .filteredOn(push -> push.message().hasReadiness())
                .extracting(push -> push.message().getReadiness().getBasis())
                .containsExactly(Basis.FUSE, Basis.CONNECTIONS);
    }

    @Test
    void epochFormsWhileNoPodIsReady() {
        cluster.pods(3)
                .pods
                .replaceAll((uid, pod) ->
                        TestingPod.like(pod).ready(ConditionStatus.FALSE).fact());
        assertThat(cluster.formed().state().fuse()).isEqualTo(Fuse.INTACT);
    }

    @Test
    void newSizeAndRemovedAnnotationReachTheAgentsWhileTheFuseIsBurnt() {
        cluster.pods(3).formed().report(0, 1, FuseState.BURNT);
        cluster.controller.spec(new TestingSpec().minMembers(4).groupReadiness().spec());
        cluster.run(100);
        cluster.controller.spec(new TestingSpec().minMembers(4).spec());
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.BURNT);
        assertThat(sizes(0)).containsExactly(3, 4, 0);
    }

    @Test
    void ruleIsWithdrawnFromAnUnselectedPodButNotFromATerminatingOne() {
        cluster.pods(3).formed().pod(0, true, true);
        cluster.pods.computeIfPresent(
                uid(1), (uid, pod) -> TestingPod.like(pod).labels(Map.of()).fact());
        cluster.run(100);
        cluster.run(100);
        assertThat(sizes(0)).containsExactly(3);
        assertThat(sizes(1)).containsExactly(3, WITHDRAWN);
    }

    @Test
    void deletedGroupWithdrawsItsRuleFromAPodThatWasNeverAMember() {
        cluster.pods(1).attachAll().run(100);
        cluster.pushes.addAll(cluster.controller.removed());
        assertThat(sizes(0)).containsExactly(3, WITHDRAWN);
    }
}
