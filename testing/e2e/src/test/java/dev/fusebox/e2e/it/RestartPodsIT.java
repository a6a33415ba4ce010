package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.observe.GroupState;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** With the fate RestartPods, every survivor's pod is replaced. A burn beyond the budget or in DryRun replaces none. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class RestartPodsIT {
    private static final int MEMBERS = 4;

    private final TestGroup group;
    private final Remediation remediation;

    RestartPodsIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-pod-fate", MEMBERS, Remediation.spec(spec -> {
            spec.put("fate", "RestartPods");
            Map<String, Object> settings = Remediation.enforce("None", "None");
            settings.put("maxActions", 1);
            spec.put("remediation", settings);
        }));
        this.remediation = new Remediation(group);
    }

    @Test
    void survivorsPodsAreReplacedAfterABurnButNotBeyondTheBudgetOrInDryRun() {
        GroupState intact = group.awaitIntact(MEMBERS);
        remediation.awaitWarmUp();
        List<MemberPod> pods = group.workload.pods();
        MemberPod victim = pods.getFirst();
        long began = System.nanoTime();
        remediation.killApplication(victim);
        GroupState again = intactAfter(intact);
        System.out.printf(
                "pod fate: intact again in epoch %d after %.1f s%n", again.epoch(), (System.nanoTime() - began) / 1e9);
        assertThat(again.epoch()).isEqualTo(intact.epoch() + 1);
        Set<MemberPod> stayed = new HashSet<>(pods);
        stayed.retainAll(group.workload.pods());
        assertThat(stayed).as("the failed pod is left to podAction").containsExactly(victim);
        assertThat(remediation.events().count("ActionTaken")).isEqualTo(MEMBERS - 1);

        List<MemberPod> replaced = group.workload.pods();
        GroupState third = killedAgain("without budget", victim, again);
        assertThat(group.workload.pods())
                .as("maxActions is 1, and a burn costs one")
                .containsExactlyInAnyOrderElementsOf(replaced);
        assertThat(remediation.events().count("ActionTaken")).isEqualTo(MEMBERS - 1);

        remediation.resume(settings -> settings.put("mode", "DryRun"));
        killedAgain("dry run", victim, third);
        assertThat(group.workload.pods()).containsExactlyInAnyOrderElementsOf(replaced);
        remediation.awaitEvents("DryRunAction");
        assertThat(remediation.events().count("ActionTaken")).isEqualTo(MEMBERS - 1);
    }

    private GroupState killedAgain(String name, MemberPod victim, GroupState before) {
        long began = System.nanoTime();
        remediation.killApplication(victim);
        GroupState again = intactAfter(before);
        System.out.printf(
                "pod fate, %s: intact again in epoch %d after %.1f s%n",
                name, again.epoch(), (System.nanoTime() - began) / 1e9);
        return again;
    }

    private GroupState intactAfter(GroupState before) {
        group.watch.await("in a later epoch", state -> state.epoch() > before.epoch(), TestGroup.TIMEOUT);
        return group.awaitIntactAfter(before, MEMBERS);
    }

    @AfterAll
    void remove() {
        remediation.events().all().forEach(e -> System.out.println("pod fate: " + e.reason() + ": " + e.note()));
        group.close();
    }
}
