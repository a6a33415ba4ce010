package dev.fusebox.e2e.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.Namespaces;
import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.observe.GroupWatch;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;

/** Unmodified workloads in a namespace with the injection label. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(ClusterExtension.class)
@Order(ClusterExtension.DURING_WARM_UP)
@SinceKubernetes(36)
class InjectionIT {
    private static final String NAMESPACE = "e2e-injection";
    private static final int MEMBERS = 2;
    private static final List<String> COMMAND = List.of("sleep", "3600");
    /** Starts before its agent answers, and would fail its pod if fusebox-run were missing or did not wait. */
    private static final String WARM_COMMAND =
            "[/var/run/fusebox/bin/fusebox-run, --warm, --agent-wait=0s, sleep, '3600']";

    private static final String GROUP = """
            apiVersion: fusebox.dev/v1alpha1
            kind: FailureGroup
            metadata: {name: %1$s}
            spec: {selector: {matchLabels: {app: %1$s}}, minMembers: 2}
            ---
            """;

    private static final String TEMPLATE = """
              template:
                metadata: {labels: {app: %1$s}}
                spec:
                  %3$s
                  terminationGracePeriodSeconds: 1
                  containers:
                  - {name: own, image: "%2$s", imagePullPolicy: Never, command: %4$s}
            """;

    private static final String DEPLOYMENT = """
            apiVersion: apps/v1
            kind: Deployment
            metadata: {name: %1$s}
            spec:
              replicas: 2
              selector: {matchLabels: {app: %1$s}}
            """;

    private static final String STATEFUL_SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: %1$s}
            spec:
              replicas: 2
              serviceName: none
              selector: {matchLabels: {app: %1$s}}
            """;

    private static final String JOB = """
            apiVersion: batch/v1
            kind: Job
            metadata: {name: %1$s}
            spec:
              completions: 2
              parallelism: 2
            """;

    private final ClusterAccess access;

    InjectionIT(ClusterFixture fixture) {
        this.access = fixture.access();
        NoisyNeighbours.load(fixture.root(), fixture.cluster());
        Namespaces.delete(access.client(), NAMESPACE);
        access.client()
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(NAMESPACE)
                        .addToLabels("fusebox.dev/inject", "true")
                        .endMetadata()
                        .build())
                .create();
    }

    private void apply(String name, String workload, String further) {
        apply(name, workload, further, "[sleep, '3600']");
    }

    private void apply(String name, String workload, String further, String command) {
        String yaml = (GROUP + workload + TEMPLATE).formatted(name, NoisyNeighbours.IMAGE, further, command);
        List<HasMetadata> items = access.client()
                .load(new ByteArrayInputStream(yaml.getBytes(StandardCharsets.UTF_8)))
                .items();
        items.forEach(
                item -> access.client().resource(item).inNamespace(NAMESPACE).create());
    }

    @Test
    void deploymentStatefulSetAndJobGetAnAgentAndFormGroupsWithTheirCommandUnchanged() {
        apply("deployment", DEPLOYMENT, "restartPolicy: Always");
        apply("stateful-set", STATEFUL_SET, "restartPolicy: Always");
        apply("job", JOB, "restartPolicy: Never");
        apply("warm", JOB, "restartPolicy: Never", WARM_COMMAND);

        for (String name : List.of("deployment", "stateful-set", "job", "warm")) {
            try (GroupWatch watch = new GroupWatch(access.client(), NAMESPACE, name)) {
                watch.await("intact", state -> state.isIntact(MEMBERS), TestGroup.TIMEOUT);
            }
        }
        var selected =
                access.client().pods().inNamespace(NAMESPACE).withLabelIn("app", "deployment", "stateful-set", "job");
        List<Pod> pods = selected.list().getItems();
        assertThat(pods).hasSize(3 * MEMBERS);
        for (Pod pod : pods) {
            assertThat(pod.getSpec().getInitContainers())
                    .extracting(Container::getName)
                    .containsExactly("fusebox-agent");
            Container own = pod.getSpec().getContainers().getFirst();
            assertThat(own.getCommand()).isEqualTo(COMMAND);
            assertThat(own.getVolumeMounts()).hasSize(2);
        }
        var warm = access.client().pods().inNamespace(NAMESPACE).withLabel("app", "warm");
        assertThat(warm.list().getItems()).hasSize(MEMBERS).allSatisfy(pod -> assertThat(
                        pod.getSpec().getInitContainers().getFirst().getStartupProbe())
                .isNull());
    }

    @Test
    void memberIsNotifiedWhenItsLabelIsRemovedOrItsGroupIsDeleted() {
        apply("removed", STATEFUL_SET, "restartPolicy: Always");
        try (GroupWatch watch = new GroupWatch(access.client(), NAMESPACE, "removed")) {
            watch.await("intact", state -> state.isIntact(MEMBERS), TestGroup.TIMEOUT);
        }
        access.kubectl("-n", NAMESPACE, "label", "pod", "removed-0", "app-").run(TestGroup.TIMEOUT);
        awaitRemoval("removed-0", "NotSelected");
        access.kubectl("-n", NAMESPACE, "delete", "fgrp", "removed").run(TestGroup.TIMEOUT);
        awaitRemoval("removed-1", "GroupDeleted");
    }

    private void awaitRemoval(String pod, String reason) {
        String script =
                "busybox grep Removed /var/run/fusebox/*/fuse && busybox wget -qO- http://127.0.0.1:7117/v1/groups";
        Poll.until(pod + " notified of " + reason, TestGroup.TIMEOUT, Duration.ofMillis(200), () -> access.kubectl(
                        "-n", NAMESPACE, "exec", pod, "--", "sh", "-c", script)
                .end(TestGroup.TIMEOUT)
                .output()
                .contains(reason));
    }

    @Test
    void statusNamesAFailedPodThatUsesFuseboxRunButGotNoAgent() {
        Pod pod = PodTemplate.named("memberlist").pod(true);
        String name = pod.getMetadata().getName();
        pod.getSpec().setRestartPolicy("Never");
        pod.getSpec().getContainers().getFirst().setCommand(List.of("/var/run/fusebox/bin/fusebox-run"));
        var created = access.client().resource(pod).inNamespace(NAMESPACE);
        created.create();
        access.client()
                .resource(GROUP.formatted(name).replace("---", ""))
                .inNamespace(NAMESPACE)
                .create();
        try (GroupWatch watch = new GroupWatch(access.client(), NAMESPACE, name)) {
            var failed = watch.await(
                    "explained",
                    state -> state.condition("Ready").reason().equals("NoPodsSelected")
                            && state.condition("MembersInjected").status().equals("False"),
                    TestGroup.TIMEOUT);
            assertThat(failed.condition("MembersInjected").message()).contains(name, "7946", "remove fusebox-run");
        } finally {
            created.withGracePeriod(0).delete();
        }
    }

    @Test
    void hostNetworkPodGetsAnAgentOnlyWithItsOwnInjectLabel() {
        assertThat(created(Map.of(), Map.of(), true).getSpec().getInitContainers())
                .isEmpty();
        assertThat(created(Map.of("fusebox.dev/inject", "true"), Map.of(), true)
                        .getSpec()
                        .getInitContainers())
                .hasSize(1);
    }

    @Test
    void podInAServiceMeshGetsTheAgentPortsAddedToItsExcludedPorts() {
        String inbound = "traffic.sidecar.istio.io/excludeInboundPorts";
        Pod pod = created(Map.of("sidecar.istio.io/inject", "true"), Map.of(inbound, "9090"), false);
        assertThat(pod.getMetadata().getAnnotations())
                .containsEntry(inbound, "9090,7946,7118")
                .containsEntry("traffic.sidecar.istio.io/excludeOutboundPorts", "7946,7443");
        assertThat(created(Map.of(), Map.of("linkerd.io/inject", "enabled"), false)
                        .getMetadata()
                        .getAnnotations())
                .containsEntry("config.linkerd.io/skip-inbound-ports", "7946,7118")
                .containsEntry("config.linkerd.io/skip-outbound-ports", "7946,7443");
        assertThat(created(Map.of(), Map.of(), false).getMetadata().getAnnotations())
                .containsOnlyKeys("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes");
    }

    /** Returns the pod as the API server would create it, by a dry run. */
    private Pod created(Map<String, String> labels, Map<String, String> annotations, boolean hostNetwork) {
        Pod pod = new PodBuilder()
                .withNewMetadata()
                .withName("tried")
                .withLabels(labels)
                .withAnnotations(annotations)
                .endMetadata()
                .withNewSpec()
                .withHostNetwork(hostNetwork)
                .addNewContainer()
                .withName("own")
                .withImage("none")
                .endContainer()
                .endSpec()
                .build();
        return access.client().resource(pod).inNamespace(NAMESPACE).dryRun().create();
    }

    @AfterAll
    void remove() {
        Namespaces.discard(access.client(), NAMESPACE);
    }
}
