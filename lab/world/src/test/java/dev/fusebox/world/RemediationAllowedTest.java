package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.RequestFault;
import dev.fusebox.world.cluster.SimGroup;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The stored condition RemediationAllowed is True when an action's request is sent. */
class RemediationAllowedTest extends Scenario {

    /** Returns a list that gets the stored condition's status at each eviction and each change of a node. */
    private List<String> conditionAtActions(SimGroup group) {
        List<String> seen = new ArrayList<>();
        world.operators.requestFaults = () -> {
            if (world.operators.requests.getLast().matches("POST .*/eviction|PATCH /api/v1/nodes/[^&]*")) {
                seen.add(group.condition("RemediationAllowed").path("status").asText());
            }
            return RequestFault.NONE;
        };
        return seen;
    }

    @Test
    void groupThatMayNotActOnNodesListsThatAsAProblemAndIsAllowedToEvict() {
        SimGroup group = world.addGroup("tenant", 6, BOTH);
        world.warmUp();
        assertThat(group.reason("Stalled")).isEqualTo("NotStalled");
        assertThat(group.status().at("/problems/0/reason").asText()).isEqualTo("RightsMissing");
        assertThat(group.reason("RemediationAllowed")).isEqualTo("Allowed");
        List<String> seen = conditionAtActions(group);
        group.pod(0).setUnhealthy(true);
        expectAfter(60, "evicted m0");
        assertThat(seen).containsExactly("True");
    }

    @Test
    void groupWhoseOnlyActionIsBarredForItsNamespaceIsNotAllowed() {
        SimGroup group = world.addGroup("tenant", 6, CORDON);
        world.warmUp();
        assertThat(group.reason("RemediationAllowed")).isEqualTo("RightsMissing");
        assertThat(group.condition("RemediationAllowed").path("message").asText())
                .contains("nodeActions.namespaces");
    }

    @Test
    void conditionIsTrueForACordonWhileTheEvictionWaitsAndThenNamesThatWait() {
        SimGroup group = start(BOTH + ",'patienceSeconds':90,'minIntervalSeconds':0");
        List<String> seen = conditionAtActions(group);
        node.powerOff();
        expectAfter(80, "held n0");
        assertThat(group.reason("RemediationAllowed")).isEqualTo("WithinPatience");
        expectAfter(30, "held n0", "evicted m0");
        assertThat(seen).containsExactly("True", "True");
    }

    @Test
    void newLeaderThatHasNotHeardTheAgentsOrWatchedTheLeasesSaysThatItWarmsUp() {
        SimGroup group = start(EVICT);
        List<String> reasons = new ArrayList<>();
        world.everySecond(() -> reasons.add(group.reason("RemediationAllowed")));
        node.powerOff();
        world.run(3);
        world.operators.reinstall();
        expectAfter(100, "evicted m0");
        assertThat(reasons).as(world::timeline).contains("WarmingUp").doesNotContain("NoQuorum", "ChannelUnknown");
    }

    @Test
    void conditionIsTrueForAllEvictionsOfAFateAlthoughTheFirstSpendsTheBudget() {
        SimGroup group = start("'maxActions':1");
        group.edit("'fate':'RestartPods'");
        List<String> seen = conditionAtActions(group);
        group.pod(0).crash();
        world.run(40);
        assertThat(seen).as(world::timeline).hasSize(5).containsOnly("True");
        assertThat(group.reason("RemediationAllowed")).isEqualTo("BudgetExhausted");
    }
}
