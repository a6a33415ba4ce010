package dev.fusebox.compat;

import dev.fusebox.harness.cluster.ClusterAccess;
import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.cluster.Target;
import dev.fusebox.harness.command.Cleanup;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Poll;
import dev.fusebox.harness.command.Progress;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.harness.observe.GroupWatch;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs an earlier release into the state that the upgrade must take over: one group has lost a node, and another has
 * spent its budget.
 */
final class EarlierRelease implements AutoCloseable {
    static final String MARKER = "fusebox.dev/cordoned-by";
    static final String RIGHTS = "podActions.enabled=true,nodeActions.enabled=true";
    /** One on each node. */
    static final int HOLDERS = 3;

    static final int SPENDERS = 3;

    private static final String HOLDER_NAMESPACE = "upgrade-holder";
    private static final String SPENDER_NAMESPACE = "upgrade-spender";

    private static final String DEFINITION = "failuregroups.fusebox.dev";
    private static final String PROFILES = "failuregroupprofiles.fusebox.dev";
    private static final Duration KUBECTL = Duration.ofMinutes(2);
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(500);
    /** A new leader takes no action for a minute. */
    private static final Duration LEADER_WARM_UP = Duration.ofSeconds(75);

    private final ClusterAccess access;
    private final ClusterAccess old;
    private final String tag;
    private final EmbeddedCluster cluster;
    private final Progress progress;
    private final Cleanup cleanup;
    private final Group holder;
    private final Group spender;

    /** A group's workload and status. */
    record Group(SampleWorkload workload, GroupWatch watch) {
        GroupState newest() {
            return watch.newest().orElseThrow(() -> new CommandFailure(watch.name() + " has no status"));
        }
    }

    /** The release is installed, and has no groups yet. */
    private EarlierRelease(
            ClusterAccess access, ClusterAccess old, String tag, EmbeddedCluster cluster, Progress progress) {
        this.access = access;
        this.old = old;
        this.tag = tag;
        this.cluster = cluster;
        this.progress = progress;
        this.cleanup = new Cleanup(this::leave);
        this.holder = group(HOLDER_NAMESPACE);
        this.spender = group(SPENDER_NAMESPACE);
    }

    /**
     * Removes any installation of Fusebox, and installs the earlier release.
     *
     * @param before the release's checkout, with its images built
     * @param tag the tag of those images
     */
    static EarlierRelease installed(
            ClusterAccess access, Path before, String tag, EmbeddedCluster cluster, Progress progress) {
        progress.step("installing release " + tag);
        Stream.of(HOLDER_NAMESPACE, SPENDER_NAMESPACE)
                .forEach(name -> new SampleWorkload(access.client(), before, name).delete());
        access.chart().uninstall();
        access.kubectl(
                        "delete",
                        "customresourcedefinition",
                        DEFINITION,
                        PROFILES,
                        "--ignore-not-found",
                        "--timeout=60s")
                .run(KUBECTL);
        ClusterAccess.images(before).forEach(cluster::load);
        ClusterAccess old = new ClusterAccess(before, access.client(), access.environment(), access.context());
        access.chartOf(before).install(RIGHTS, "image.tag=" + tag, "agentImage.tag=" + tag);
        return new EarlierRelease(access, old, tag, cluster, progress);
    }

    private Group group(String namespace) {
        return new Group(
                new SampleWorkload(old.client(), old.root(), namespace),
                new GroupWatch(old.client(), namespace, SampleWorkload.NAME));
    }

    Group holder() {
        return holder;
    }

    Group spender() {
        return spender;
    }

    /** Starts two groups. Returns a node that can be lost, because no operator runs there. */
    String begin() {
        progress.step("starting two groups");
        List<String> operators = old.operatorNodes();
        String node = old.client().nodes().list().getItems().stream()
                .map(item -> item.getMetadata().getName())
                .filter(name -> !operators.contains(name))
                .findFirst()
                .orElseThrow(() -> new CommandFailure("operators run on all nodes"));
        holder.workload().apply(HOLDERS, item -> {
            change(item, Map.of("mode", "Enforce", "podAction", "None", "nodeAction", "Cordon"));
            spread(item);
        });
        intact(holder, HOLDERS, 1);
        spender.workload().apply(SPENDERS, item -> {
            change(item, Map.of("mode", "Enforce", "maxActions", 1, "minIntervalSeconds", 0));
            avoid(item, node);
        });
        intact(spender, SPENDERS, 1);
        return node;
    }

    /** Returns when the leader may begin repairs. */
    void awaitWarmUp() {
        Duration leads = Duration.between(old.operatorsSince(), Instant.now());
        Pause.sleep(LEADER_WARM_UP.minus(leads).isPositive() ? LEADER_WARM_UP.minus(leads) : Duration.ZERO);
    }

    private static void spread(HasMetadata item) {
        if (item instanceof Deployment deployment) {
            PodSpec pod = deployment.getSpec().getTemplate().getSpec();
            pod.getTopologySpreadConstraints().forEach(constraint -> constraint.setWhenUnsatisfiable("DoNotSchedule"));
        }
    }

    private static void avoid(HasMetadata item, String node) {
        if (item instanceof Deployment deployment) {
            deployment
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .setAffinity(new AffinityBuilder()
                            .withNewNodeAffinity()
                            .withNewRequiredDuringSchedulingIgnoredDuringExecution()
                            .addNewNodeSelectorTerm()
                            .addNewMatchExpression()
                            .withKey("kubernetes.io/hostname")
                            .withOperator("NotIn")
                            .withValues(node)
                            .endMatchExpression()
                            .endNodeSelectorTerm()
                            .endRequiredDuringSchedulingIgnoredDuringExecution()
                            .endNodeAffinity()
                            .build());
        }
    }

    /** Makes an application hang twice: the first restart spends the budget, and the second hang stalls the group. */
    void spendBudget() {
        progress.step("an application hangs, twice");
        long epoch = spender.newest().epoch();
        spender.workload().hang(spender.workload().pods().getFirst());
        intact(spender, SPENDERS, epoch + 1);
        // The earlier release reports the group as intact when the agent is back, and a hang before the application's
        // first report is never noticed.
        MemberPod restarted = spender.workload().pods().getFirst();
        await("the restarted application reporting progress", () -> reportsProgress(restarted));
        spender.workload().hang(restarted);
        spender.watch()
                .await(
                        "stalled",
                        state -> stalled(state).equals("BudgetExhausted") && !state.isIntact(SPENDERS),
                        TIMEOUT);
    }

    private boolean reportsProgress(MemberPod pod) {
        try {
            String log = old.client()
                    .pods()
                    .inNamespace(SPENDER_NAMESPACE)
                    .withName(pod.name())
                    .inContainer(SampleWorkload.APPLICATION)
                    .getLog();
            return log.contains("progresses until") && !log.contains("hangs ");
        } catch (KubernetesClientException notStarted) {
            return false;
        }
    }

    static String stalled(GroupState state) {
        GroupState.Condition condition = state.condition("Stalled");
        return condition.status().equals("True") ? condition.reason() : "";
    }

    /** Cuts off the node, and returns when it is cordoned and its group goes on without it. */
    void loseNode(String node) {
        progress.step("cutting " + node);
        long epoch = holder.newest().epoch();
        cluster.cut(new Target.Node(node));
        if (!Poll.within(TIMEOUT, POLL, () -> !marker(node).isEmpty())) {
            throw new CommandFailure("release " + tag + " has not cordoned " + node + "; status: " + holder.newest());
        }
        // If the cordon comes first, the next epoch would look like a burn during the upgrade.
        holder.watch()
                .await(
                        "intact without " + node,
                        state -> state.epoch() > epoch && state.fuse().equals(GroupState.INTACT),
                        TIMEOUT);
    }

    /** The group's FailureGroup on the API server. */
    Resource<GenericKubernetesResource> resource(Group group) {
        return old.client()
                .genericKubernetesResources(GroupWatch.FAILURE_GROUPS)
                .inNamespace(group.workload().namespace())
                .withName(SampleWorkload.NAME);
    }

    /** Returns the operator's cordon annotation on the node; empty if there is none. */
    String marker(String node) {
        return Optional.ofNullable(old.client().nodes().withName(node).get())
                .map(now -> now.getMetadata().getAnnotations())
                .map(annotations -> annotations.get(MARKER))
                .orElse("");
    }

    private void change(HasMetadata item, Map<String, Object> remediation) {
        SampleWorkload.setSpec(item, "remediation", remediation);
        SampleWorkload.allowHang(item);
        makePatient(item);
        if (item instanceof Deployment deployment) {
            PodSpec pod = deployment.getSpec().getTemplate().getSpec();
            Stream.concat(pod.getContainers().stream(), pod.getInitContainers().stream())
                    .forEach(
                            container -> container.setImage(container.getImage().replaceFirst(":[^:]*$", ":" + tag)));
        }
    }

    /** A busy machine must burn no fuse. */
    private static void makePatient(HasMetadata item) {
        if (item instanceof GenericKubernetesResource group) {
            Map<String, Object> detection = new HashMap<>(group.get("spec", "detection"));
            detection.put("heartbeatIntervalMilliseconds", 1_000);
            detection.put("suspicionTimeoutMilliseconds", 5_000);
            SampleWorkload.setSpec(item, "detection", detection);
        }
    }

    static void intact(Group group, int members, long epoch) {
        group.watch().await("whole", state -> state.epoch() >= epoch && state.isIntact(members), TIMEOUT);
    }

    static void await(String what, BooleanSupplier condition) {
        Poll.until(what, TIMEOUT, POLL, condition);
    }

    private void leave() {
        cluster.heal();
        Stream.of(HOLDER_NAMESPACE, SPENDER_NAMESPACE)
                .forEach(name -> access.client().namespaces().withName(name).delete());
    }

    @Override
    public void close() {
        holder.watch().close();
        spender.watch().close();
        cleanup.close();
    }
}
