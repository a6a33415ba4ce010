package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.cluster.Target;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Four groups lose the same node. Dry run, a pause, an exclusion and a disruption budget each block one eviction. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class BlockedRemediationIT {
    private static final int MEMBERS = 3;
    private static final Duration REPAIR_TIMEOUT = TestGroup.TIMEOUT;

    private final ClusterFixture fixture;
    private final TestGroup dryRun;
    private final TestGroup paused;
    private final TestGroup optedOut;
    private final TestGroup budgeted;

    BlockedRemediationIT(ClusterFixture fixture) {
        this.fixture = fixture;
        Map<String, Object> dryRunSettings = Remediation.enforce("Evict", "None");
        dryRunSettings.put("mode", "DryRun");
        Map<String, Object> waiting = Remediation.enforce("Evict", "None");
        waiting.put("pauseRequests", List.of("release 4.2"));
        dryRun = group("e2e-dry-run", dryRunSettings, item -> {});
        paused = group("e2e-paused", waiting, item -> {});
        optedOut = group("e2e-opt-out", Remediation.enforce("Evict", "None"), item -> {
            if (item instanceof Deployment deployment) {
                Map<String, String> annotations = new HashMap<>(
                        deployment.getSpec().getTemplate().getMetadata().getAnnotations());
                annotations.put("fusebox.dev/exclude-from-remediation", "true");
                deployment.getSpec().getTemplate().getMetadata().setAnnotations(annotations);
            }
        });
        budgeted = group("e2e-pdb", Remediation.enforce("Evict", "None"), item -> {});
        fixture.access()
                .client()
                .resource(new PodDisruptionBudgetBuilder()
                        .withNewMetadata()
                        .withName("all")
                        .withNamespace("e2e-pdb")
                        .endMetadata()
                        .withNewSpec()
                        .withMinAvailable(new IntOrString(MEMBERS))
                        .withNewSelector()
                        .addToMatchLabels("app", SampleWorkload.NAME)
                        .endSelector()
                        .endSpec()
                        .build())
                .create();
    }

    private TestGroup group(String namespace, Map<String, Object> settings, Consumer<HasMetadata> change) {
        return new TestGroup(
                fixture,
                namespace,
                MEMBERS,
                change.andThen(Remediation.spec(spec -> spec.put("remediation", settings))));
    }

    @Test
    void dryRunPauseExclusionAndDisruptionBudgetEachBlockTheEvictionAndReportWhy() {
        List<TestGroup> all = List.of(dryRun, paused, optedOut, budgeted);
        all.forEach(group -> group.awaitIntact(MEMBERS));
        new Remediation(dryRun).awaitWarmUp();
        String node = new Remediation(dryRun).nodeToLose();
        try {
            fixture.cluster().cut(new Target.Node(node));
            awaitEvent(dryRun, "DryRunAction", "");
            awaitEvent(paused, "ActionSkipped", "Paused");
            awaitEvent(optedOut, "ActionSkipped", "PodExcluded");
            Remediation.await(
                    "stalled by the budget",
                    REPAIR_TIMEOUT,
                    () -> assertThat(budgeted.watch
                                    .newest()
                                    .orElseThrow()
                                    .condition("Stalled")
                                    .reason())
                            .isEqualTo("PDBBlocked"));
            for (TestGroup group : all) {
                Remediation remediation = new Remediation(group);
                remediation.assertNothingIsDoneFor(Duration.ofSeconds(15));
                remediation
                        .events()
                        .all()
                        .forEach(e ->
                                System.out.println(group.workload.namespace() + ": " + e.reason() + ": " + e.note()));
            }
        } finally {
            fixture.cluster().heal();
        }
    }

    private static void awaitEvent(TestGroup group, String reason, String note) {
        Remediation.await(
                reason + " " + note,
                REPAIR_TIMEOUT,
                () -> assertThat(new Remediation(group).events().all())
                        .anyMatch(e -> e.reason().equals(reason) && e.note().contains(note)));
    }

    @AfterAll
    void remove() {
        dryRun.close();
        paused.close();
        optedOut.close();
        budgeted.close();
    }
}
