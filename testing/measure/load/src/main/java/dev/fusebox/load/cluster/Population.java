package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.observe.GroupWatch;
import dev.fusebox.load.agents.Member;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/**
 * Creates the nodes, pods and FailureGroups on the API server, with the fields that a scheduler and kubelets would
 * write.
 */
public final class Population {
    private static final int AT_ONCE = 16;
    /** From this volume the operator infers that the pod's agent can use TLS. */
    private static final Volume TOKEN = new VolumeBuilder()
            .withName("token")
            .withNewProjected()
            .addNewSource()
            .withNewServiceAccountToken()
            .withAudience("fusebox.dev")
            .withExpirationSeconds(3_600L)
            .withPath("token")
            .endServiceAccountToken()
            .endSource()
            .endProjected()
            .build();

    private final KubernetesClient client;
    private final Layout layout;
    private final boolean tls;

    public Population(KubernetesClient client, Layout layout, boolean tls) {
        this.tls = tls;
        this.client = client;
        this.layout = layout;
    }

    /** Creates all objects, and returns the members of each group. */
    public List<List<Member>> make() {
        makeNamespacesAndNodes();
        try (ExecutorService workers = Executors.newFixedThreadPool(AT_ONCE)) {
            List<Member> members = all(
                    workers,
                    IntStream.range(0, layout.agents())
                            .<Callable<Member>>mapToObj(i -> () -> pod(i / layout.groupSize(), i % layout.groupSize()))
                            .toList());
            all(
                    workers,
                    IntStream.range(0, layout.groups())
                            .<Callable<GenericKubernetesResource>>mapToObj(g -> () -> group(g, Map.of("minMembers", 2)))
                            .toList());
            return IntStream.range(0, layout.groups())
                    .mapToObj(g -> members.subList(g * layout.groupSize(), (g + 1) * layout.groupSize()))
                    .toList();
        }
    }

    public void makeNamespacesAndNodes() {
        layout.namespaceNames()
                .forEach(name -> client.resource(new NamespaceBuilder()
                                .withNewMetadata()
                                .withName(name)
                                .endMetadata()
                                .build())
                        .create());
        inParallel(IntStream.range(0, layout.nodes())
                .<Callable<Node>>mapToObj(n -> () -> node(n))
                .toList());
    }

    private Node node(int number) {
        Node made = client.resource(new NodeBuilder()
                        .withNewMetadata()
                        .withName(layout.node(number))
                        .addToLabels("topology.kubernetes.io/zone", "zone-" + number % Layout.ZONES)
                        .endMetadata()
                        .build())
                .create();
        return client.resource(new NodeBuilder(made)
                        .withNewStatus()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .withReason("KubeletReady")
                        .withLastTransitionTime(now())
                        .endCondition()
                        .endStatus()
                        .build())
                .updateStatus();
    }

    /** Begins the deletion of a pod, which stays until {@link #remove}. */
    public void terminate(Member pod) {
        client.pods().inNamespace(pod.namespace()).withName(pod.name()).delete();
    }

    /** Reports that the pod is not ready, as its kubelet would. */
    public void markUnready(Member pod) {
        client.pods().inNamespace(pod.namespace()).withName(pod.name()).editStatus(stored -> {
            stored.getStatus().getConditions().forEach(condition -> condition.setStatus("False"));
            return stored;
        });
    }

    /** Removes a terminating pod, as its kubelet would. */
    public void remove(Member pod) {
        client.pods()
                .inNamespace(pod.namespace())
                .withName(pod.name())
                .withGracePeriod(0)
                .delete();
    }

    /** Makes one running pod. */
    public Member pod(int group, int member) {
        return pod(
                group,
                member,
                new ObjectMetaBuilder()
                        .withNamespace(layout.namespace(group))
                        .withName(layout.pod(group, member))
                        .addToLabels("app", layout.group(group))
                        // The operator evicts only a pod that a controller would replace.
                        .addToOwnerReferences(new OwnerReference(
                                "apps/v1", false, true, "ReplicaSet", layout.group(group), "owner-" + group))
                        .build());
    }

    Member pod(int group, int member, ObjectMeta metadata) {
        Pod made = client.resource(new PodBuilder()
                        .withMetadata(metadata)
                        .withNewSpec()
                        .withNodeName(layout.nodeOf(group, member))
                        .addNewInitContainer()
                        .withName("fusebox-agent")
                        .withImage("fusebox/agent")
                        .withArgs(tls ? List.of() : List.of("--insecure"))
                        .withRestartPolicy("Always")
                        .addNewVolumeMount()
                        .withName(TOKEN.getName())
                        .withMountPath("/token")
                        .endVolumeMount()
                        .endInitContainer()
                        .withVolumes(TOKEN)
                        .withServiceAccountName("default")
                        .addNewContainer()
                        .withName("app")
                        .withImage("app")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        int number = group * layout.groupSize() + member;
        client.resource(new PodBuilder(made)
                        .withNewStatus()
                        .withPhase("Running")
                        .withPodIP("10.%d.%d.%d".formatted(number >> 16, (number >> 8) & 255, number & 255))
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .withLastTransitionTime(now())
                        .endCondition()
                        .addNewInitContainerStatus()
                        .withName("fusebox-agent")
                        .withReady(true)
                        .withStarted(true)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning(now())
                        .endState()
                        .endInitContainerStatus()
                        .addNewContainerStatus()
                        .withName("app")
                        .withReady(true)
                        .withStarted(true)
                        .withRestartCount(0)
                        .withNewState()
                        .withNewRunning(now())
                        .endState()
                        .endContainerStatus()
                        .endStatus()
                        .build())
                .updateStatus();
        return new Member(
                made.getMetadata().getUid(),
                made.getMetadata().getNamespace(),
                made.getMetadata().getName(),
                layout.nodeOf(group, member));
    }

    /** Makes one FailureGroup, with these fields of the spec beside the selector. */
    public GenericKubernetesResource group(int number, Map<String, Object> fields) {
        GenericKubernetesResource group = new GenericKubernetesResource();
        group.setApiVersion("fusebox.dev/v1alpha1");
        group.setKind("FailureGroup");
        group.setMetadata(new ObjectMetaBuilder()
                .withNamespace(layout.namespace(number))
                .withName(layout.group(number))
                .build());
        Map<String, Object> spec = new HashMap<>(fields);
        spec.put("selector", Map.of("matchLabels", Map.of("app", layout.group(number))));
        group.setAdditionalProperty("spec", spec);
        return client.genericKubernetesResources(GroupWatch.FAILURE_GROUPS)
                .inNamespace(layout.namespace(number))
                .resource(group)
                .create();
    }

    public void removeGroup(int number) {
        client.genericKubernetesResources(GroupWatch.FAILURE_GROUPS)
                .inNamespace(layout.namespace(number))
                .withName(layout.group(number))
                .delete();
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }

    /** Runs the tasks with limited parallelism. */
    public static <T> List<T> inParallel(List<Callable<T>> work) {
        try (ExecutorService workers = Executors.newFixedThreadPool(AT_ONCE)) {
            return all(workers, work);
        }
    }

    private static <T> List<T> all(ExecutorService workers, List<Callable<T>> work) {
        try {
            List<T> done = new ArrayList<>();
            for (Future<T> one : workers.invokeAll(work)) {
                done.add(one.get());
            }
            return done;
        } catch (ExecutionException failure) {
            throw new CommandFailure("objects cannot be made: " + failure.getMessage(), failure);
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted", stop);
        }
    }
}
