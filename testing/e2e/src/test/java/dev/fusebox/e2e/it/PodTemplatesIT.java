package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.Chart;
import dev.fusebox.harness.cluster.Namespaces;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.command.Poll;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The label fusebox.dev/inject leaves every pod valid and schedulable, and never lowers its QoS class. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.DURING_WARM_UP)
@SinceKubernetes(36)
class PodTemplatesIT {
    private static final String NAMESPACE = "e2e-templates";
    private static final String SAFE_TO_EVICT = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
    private static final List<String> QOS_CLASSES = List.of("BestEffort", "Burstable", "Guaranteed");
    private static final Duration POLL = Duration.ofMillis(300);

    private final KubernetesClient client;
    private final List<HasMetadata> policies;

    PodTemplatesIT(ClusterFixture fixture) {
        client = fixture.access().client();
        NoisyNeighbours.load(fixture.root(), fixture.cluster());
        Namespaces.delete(client, NAMESPACE);
        policies =
                client.load(getClass().getResourceAsStream("pod-policies.yaml")).items();
        policies.forEach(item -> client.resource(item).serverSideApply());
        Pod wrongUser = PodTemplate.named("openshift").pod(false);
        wrongUser.getSpec().getContainers().getFirst().getSecurityContext().setRunAsUser(65_532L);
        Pod unlimited = PodTemplate.named("cpu-quota").pod(false);
        unlimited.getSpec().getContainers().getFirst().setResources(null);
        Poll.until(
                "policies in force",
                TestGroup.TIMEOUT,
                POLL,
                () -> isRefused(wrongUser, "must be in the ranges") && isRefused(unlimited, "must specify limits.cpu"));
    }

    private boolean isRefused(Pod pod, String reason) {
        try {
            admit(pod);
            return false;
        } catch (KubernetesClientException refused) {
            return refused.toString().contains(reason);
        }
    }

    private Pod admit(Pod pod) {
        return client.resource(pod).inNamespace(NAMESPACE).dryRun().create();
    }

    private Pod injected(String template) {
        return admit(PodTemplate.named(template).pod(true));
    }

    private static Container agent(Pod pod) {
        assertThat(pod.getSpec().getInitContainers())
                .extracting(Container::getName)
                .endsWith("fusebox-agent");
        return pod.getSpec().getInitContainers().getLast();
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.e2e.it.PodTemplate#all")
    void injectedPodIsAdmittedAndKeepsItsSpecAndQosClass(PodTemplate template) {
        Pod plain = admit(template.pod(false));
        Pod labelled = admit(template.pod(true));

        assertThat(QOS_CLASSES.subList(QOS_CLASSES.indexOf(plain.getStatus().getQosClass()), QOS_CLASSES.size()))
                .contains(labelled.getStatus().getQosClass());
        assertThat(labelled.getSpec())
                .usingRecursiveComparison()
                .ignoringFields("initContainers", "volumes", "containers.volumeMounts", "imagePullSecrets")
                .isEqualTo(plain.getSpec());
        if (template.skipReason().isEmpty()) {
            assertThat(agent(labelled).getPorts()).allMatch(port -> port.getHostPort() == null);
            assertThat(labelled.getMetadata().getAnnotations().get(SAFE_TO_EVICT))
                    .endsWith("fusebox-state,fusebox-files");
        } else {
            assertThat(labelled.getSpec().getInitContainers()).isEmpty();
            assertThat(labelled.getMetadata().getAnnotations().get("fusebox.dev/not-injected"))
                    .contains(template.skipReason());
        }
    }

    @Test
    void injectionKeepsThePodsOwnPullSecretsAndSafeToEvictVolumes() {
        assertThat(injected("database").getMetadata().getAnnotations())
                .containsEntry(SAFE_TO_EVICT, "cache,fusebox-state,fusebox-files");
        assertThat(injected("private-registry").getSpec().getImagePullSecrets())
                .extracting(LocalObjectReference::getName)
                .containsExactly("own", ClusterExtension.PULL_SECRET);
    }

    @Test
    void agentGetsNoRestartRuleWhenThePodOptsOutByLabel() {
        assertThat(agent(injected("batch")).getRestartPolicyRules()).hasSize(1);
        assertThat(agent(injected("batch")).getArgs()).contains("--restart-in-place");
        assertThat(agent(injected("gpu-training")).getRestartPolicyRules()).isEmpty();
        assertThat(agent(injected("gpu-training")).getArgs()).doesNotContain("--restart-in-place");
    }

    @ParameterizedTest
    @MethodSource("dev.fusebox.e2e.it.PodTemplate#all")
    void containersWaitForTheAgentUnlessAllRunFuseboxRunWithWarm(PodTemplate template) {
        if (template.skipReason().isEmpty()) {
            Container agent = agent(injected(template.name()));
            boolean warm = template.name().equals("warm");
            assertThat(agent.getStartupProbe() == null).isEqualTo(warm);
            assertThat(agent.getLifecycle().getPostStart() != null).isEqualTo(warm);
            assertThat(agent.getLifecycle().getPreStop()).isNotNull();
        }
    }

    @Test
    void agentGetsNoCpuLimitWhenThePodHasNone() {
        assertThat(agent(injected("web")).getResources().getLimits()).containsOnlyKeys("memory");
    }

    @Test
    void operatorPodIsAdmittedUnderOpenShiftsUserPolicy() {
        Pod pod = PodTemplate.named("openshift-unassigned").pod(false);
        pod.setSpec(client.apps()
                .deployments()
                .inNamespace(Chart.NAMESPACE)
                .withName(Chart.OPERATOR)
                .require()
                .getSpec()
                .getTemplate()
                .getSpec());
        pod.getSpec().setServiceAccountName("default");
        assertThat(admit(pod)
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getSecurityContext()
                        .getRunAsNonRoot())
                .isTrue();
    }

    Stream<PodTemplate> runnable() {
        return PodTemplate.all().stream().filter(PodTemplate::runs);
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("runnable")
    void podTemplateBecomesReadyWithAndWithoutInjection(PodTemplate template) {
        client.nodes().resources().forEach(node -> node.subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"status\": {\"capacity\": {\"nvidia.com/gpu\": \"1\"}}}"));
        List<HasMetadata> workloads = List.of(template.workload(false), template.workload(true));
        workloads.forEach(
                workload -> client.resource(workload).inNamespace(NAMESPACE).create());
        for (HasMetadata workload : workloads) {
            String name = workload.getMetadata().getName();
            Poll.until(name + " ready", TestGroup.TIMEOUT, POLL, () -> {
                List<Pod> pods = client.pods()
                        .inNamespace(NAMESPACE)
                        .withLabel("app", name)
                        .list()
                        .getItems();
                return !pods.isEmpty() && pods.stream().allMatch(Readiness::isPodReady);
            });
            client.resource(workload).inNamespace(NAMESPACE).delete();
        }
    }

    @AfterAll
    void remove() {
        policies.forEach(item -> client.resource(item).delete());
        Namespaces.discard(client, NAMESPACE);
    }
}
