package dev.fusebox.harness.cluster;

import dev.fusebox.harness.command.CommandFailure;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerRestartRule;
import io.fabric8.kubernetes.api.model.ContainerRestartRuleOnExitCodes;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The sample application of deploy/samples, in any namespace and with any number of members. */
public final class SampleWorkload {
    /** The name of the Deployment and the FailureGroup, and the value of the pods' label {@code app}. */
    public static final String NAME = "trainer";

    public static final String NAMESPACE = "fusebox-demo";
    /** The application's container. */
    public static final String APPLICATION = "app";

    private static final int RESTART_RULES_SINCE = 36;
    private static final String RESTART_OPTION = "--restart-in-place";
    private static final int RESTART_EXIT_CODE = 88;
    private static final int HANG_PORT = 7999;

    private final KubernetesClient client;
    private final Path manifest;
    private final String namespace;
    private final Owner owner;

    /** The kind of workload that creates the pods. */
    public enum Owner {
        DEPLOYMENT,
        STATEFUL_SET,
        /** A Job with one pod for each member; a failed pod is replaced. */
        JOB
    }

    /**
     * Describes the sample as a Deployment.
     *
     * @param root the checkout
     */
    public SampleWorkload(KubernetesClient client, Path root, String namespace) {
        this(client, root, namespace, Owner.DEPLOYMENT);
    }

    /**
     * Describes the sample as the given kind of workload.
     *
     * @param root the checkout
     */
    public SampleWorkload(KubernetesClient client, Path root, String namespace, Owner owner) {
        this.client = client;
        this.manifest = root.resolve("deploy/samples/trainer.yaml");
        this.namespace = namespace;
        this.owner = owner;
    }

    public String namespace() {
        return namespace;
    }

    /** Creates or updates the namespace, the FailureGroup and the workload. */
    public void apply(int members) {
        apply(members, item -> {});
    }

    /** Like {@link #apply(int)}, but passes each object to {@code change} first. */
    public void apply(int members, Consumer<HasMetadata> change) {
        for (HasMetadata item : items()) {
            if (item instanceof Namespace) {
                item.getMetadata().setName(namespace);
            } else {
                item.getMetadata().setNamespace(namespace);
            }
            if (item instanceof Deployment deployment) {
                deployment.getSpec().setReplicas(members);
                setRestartInPlace(deployment, ClusterAccess.minorVersion(client) >= RESTART_RULES_SINCE);
            }
            change.accept(item);
            HasMetadata owned = item instanceof Deployment deployment ? owned(deployment) : item;
            client.resource(owned).forceConflicts().serverSideApply();
        }
    }

    /** Adds or removes the rule for restarts in place. The sample lacks it, so that it applies on every version. */
    private static void setRestartInPlace(Deployment deployment, boolean enabled) {
        for (Container agent : deployment.getSpec().getTemplate().getSpec().getInitContainers()) {
            agent.getArgs().remove(RESTART_OPTION);
            agent.setRestartPolicyRules(List.of());
            if (enabled) {
                agent.getArgs().add(RESTART_OPTION);
                agent.setRestartPolicyRules(List.of(new ContainerRestartRule(
                        "RestartAllContainers",
                        new ContainerRestartRuleOnExitCodes("In", List.of(RESTART_EXIT_CODE)))));
            }
        }
    }

    /** The FailureGroup of the sample, not applied; for tests that change it. */
    public GenericKubernetesResource failureGroup() {
        for (HasMetadata item : items()) {
            if (item instanceof GenericKubernetesResource group) {
                group.getMetadata().setNamespace(namespace);
                return group;
            }
        }
        throw new CommandFailure(manifest + ": has no FailureGroup");
    }

    public void scale(int members) {
        client.apps().deployments().inNamespace(namespace).withName(NAME).scale(members);
    }

    /** The pods that are not being deleted, by node and name. */
    public List<MemberPod> pods() {
        return pods(pod -> true);
    }

    /** Like {@link #pods()}, but only the pods that match. */
    public List<MemberPod> pods(Predicate<Pod> wanted) {
        return client.pods().inNamespace(namespace).withLabel("app", NAME).list().getItems().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null && wanted.test(pod))
                .map(SampleWorkload::member)
                .sorted(Comparator.comparing(MemberPod::node).thenComparing(MemberPod::name))
                .toList();
    }

    /** Deletes the pod gracefully. Its owner replaces it. */
    public void deletePod(String name) {
        client.pods().inNamespace(namespace).withName(name).delete();
    }

    /** Deletes the pod's object by force, without waiting for its node. */
    public void forceDeletePod(String name) {
        client.pods().inNamespace(namespace).withName(name).withGracePeriod(0).delete();
    }

    /** Sets a field of the spec, if the object is the FailureGroup. */
    public static void setSpec(HasMetadata item, String field, Object value) {
        if (item instanceof GenericKubernetesResource group) {
            Map<String, Object> spec = new HashMap<>(group.get("spec"));
            spec.put(field, value);
            group.setAdditionalProperty("spec", spec);
        }
    }

    /** Changes an object so that the applications can be told to {@link #hang}, and their progress is checked. */
    public static void allowHang(HasMetadata item) {
        setSpec(item, "detection", Map.of("application", Map.of("progress", Map.of())));
        if (item instanceof Deployment deployment) {
            Container application =
                    deployment.getSpec().getTemplate().getSpec().getContainers().getFirst();
            application.getEnv().add(new EnvVar("SAMPLE_HANG_PORT", Integer.toString(HANG_PORT), null));
        }
    }

    /** Makes the pod's application stop its progress. */
    public void hang(MemberPod member) {
        Pod pod = client.pods().inNamespace(namespace).withName(member.name()).require();
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(pod.getStatus().getPodIP(), HANG_PORT), 30_000);
        } catch (IOException unreachable) {
            throw new CommandFailure("the application of " + member.name() + " cannot be told to hang", unreachable);
        }
    }

    /** Deletes the namespace, and returns when it is gone. */
    public void delete() {
        Namespaces.delete(client, namespace);
    }

    private HasMetadata owned(Deployment deployment) {
        return switch (owner) {
            case DEPLOYMENT -> deployment;
            case STATEFUL_SET -> statefulSet(deployment);
            case JOB -> job(deployment);
        };
    }

    private static Job job(Deployment deployment) {
        Integer members = deployment.getSpec().getReplicas();
        return new JobBuilder()
                .withMetadata(deployment.getMetadata())
                .withNewSpec()
                .withParallelism(members)
                .withCompletions(members)
                .withNewTemplateLike(deployment.getSpec().getTemplate())
                .editSpec()
                .withRestartPolicy("Never")
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    private static StatefulSet statefulSet(Deployment deployment) {
        return new StatefulSetBuilder()
                .withMetadata(deployment.getMetadata())
                .withNewSpec()
                .withServiceName(NAME)
                .withPodManagementPolicy("Parallel")
                .withReplicas(deployment.getSpec().getReplicas())
                .withSelector(deployment.getSpec().getSelector())
                .withTemplate(deployment.getSpec().getTemplate())
                .endSpec()
                .build();
    }

    private List<HasMetadata> items() {
        try (InputStream yaml = Files.newInputStream(manifest)) {
            return client.load(yaml).items();
        } catch (IOException unreadable) {
            throw new CommandFailure(manifest + ": " + unreadable.getMessage(), unreadable);
        }
    }

    private static MemberPod member(Pod pod) {
        String node = pod.getSpec().getNodeName();
        return new MemberPod(pod.getMetadata().getName(), pod.getMetadata().getUid(), node == null ? "" : node);
    }
}
