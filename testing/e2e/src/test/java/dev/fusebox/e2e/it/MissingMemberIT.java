package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.observe.GroupState;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** A pod that is selected, runs, and never answers is reported after its grace period, and burns nothing. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
class MissingMemberIT {
    private static final int MEMBERS = 3;
    private static final int GRACE_SECONDS = 6;

    private final TestGroup group;

    MissingMemberIT(ClusterFixture fixture) {
        this.group = new TestGroup(fixture, "e2e-joiner", 0);
        GenericKubernetesResource shortGrace = group.workload.failureGroup();
        shortGrace.setAdditionalProperty(
                "spec",
                Map.of(
                        "selector",
                        Map.of("matchLabels", Map.of("app", SampleWorkload.NAME)),
                        "detection",
                        Map.of("startupGraceSeconds", GRACE_SECONDS)));
        TestGroup.patient(shortGrace);
        fixture.access().client().resource(shortGrace).forceConflicts().serverSideApply();
        group.workload.scale(MEMBERS);
    }

    @Test
    void newPodWhoseAgentNeverAnswersIsReportedMissingWithoutABurn() {
        GroupState before = group.awaitIntact(MEMBERS);
        List<MemberPod> members = group.workload.pods();

        group.fixture.access().client().resource(silentPod()).create();

        GroupState missing = group.watch.await(
                "missing its joiner",
                state -> state.condition("MembersInjected").reason().equals("MembersMissing"),
                TestGroup.TIMEOUT);
        assertThat(missing.condition("MembersInjected").message()).contains("mute");
        assertThat(group.watch.states())
                .filteredOn(state -> state.arrivedNanos() >= before.arrivedNanos())
                .allSatisfy(state -> {
                    assertThat(state.fuse()).isEqualTo(GroupState.INTACT);
                    assertThat(state.epoch()).isEqualTo(before.epoch());
                });
        assertThat(group.alarms(members, before.epoch())).isEmpty();
    }

    /** Returns a sample pod that runs the application in place of the agent. */
    private Pod silentPod() {
        Pod example = group.fixture
                .access()
                .client()
                .pods()
                .inNamespace(group.workload.namespace())
                .withName(group.workload.pods().getFirst().name())
                .get();
        return new PodBuilder()
                .withNewMetadata()
                .withName("mute")
                .withNamespace(group.workload.namespace())
                .addToLabels("app", SampleWorkload.NAME)
                .endMetadata()
                .withNewSpec()
                .withAutomountServiceAccountToken(false)
                .withTerminationGracePeriodSeconds(0L)
                .addNewInitContainer()
                .withName("fusebox-agent")
                .withImage(example.getSpec().getContainers().getFirst().getImage())
                .withImagePullPolicy("IfNotPresent")
                .withRestartPolicy("Always")
                .withSecurityContext(
                        example.getSpec().getContainers().getFirst().getSecurityContext())
                .endInitContainer()
                .addNewContainerLike(example.getSpec().getContainers().getFirst())
                .withVolumeMounts()
                .endContainer()
                .endSpec()
                .build();
    }

    @AfterAll
    void remove() {
        group.close();
    }
}
