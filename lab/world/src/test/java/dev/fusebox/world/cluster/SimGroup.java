package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.readers.SpecReader;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** A FailureGroup in a namespace of its name, with the controller and the scheduler that provide its pods. */
public final class SimGroup {
    public final String name;
    final String namespace;

    /** The path of the FailureGroup. The operator gives that of a server's replica a new name at times. */
    public String path;

    /** The number of pods that the controller creates. Lowering it deletes none. */
    public int replicas;

    public SimOwner owner = SimOwner.REPLICA_SET;

    /** Whether new pods have the rule by which the agent restarts their containers. */
    public boolean restartsInPlace;

    /** How long Kubernetes leaves a pod on a node that does not answer. */
    public int tolerationSeconds = 300;

    /** The job, if the pods run {@code fusebox-run}. */
    public Optional<SimJob> job = Optional.empty();

    /** The job, if its pods run without Fusebox. */
    Optional<BareJob> bare = Optional.empty();

    /** The server, if the pods are one of its replicas. */
    Optional<ServerReplica> server = Optional.empty();

    /** Provides the pods instead of this class, if they have indexes. */
    Optional<IndexedWorkload> workload = Optional.empty();

    final World world;
    private boolean evictionsRefused;
    private boolean deleted;
    private final Runnable stopController;
    private int generation;
    private JsonNode lastSpec = MissingNode.getInstance();
    private RemediationPolicy policy = RemediationPolicy.DEFAULT;
    private String loggedStatus = "";

    SimGroup(World world, String name, int replicas, String remediation, int generation) {
        this.generation = generation;
        this.world = world;
        this.name = name;
        this.namespace = name;
        this.path = path(name, name);
        this.replicas = replicas;
        world.api.model.watch(change -> {
            if (change.path().equals(path) && !deleted) {
                onChange(change.after());
            }
        });
        // Heartbeats take most of a run's time, so they are five times slower than by default.
        create("""
                {'selector':{'matchLabels':{'app':'%s'}},'remediation':{'mode':'Enforce',%s},
                 'detection':{'heartbeatIntervalMilliseconds':1000,'timeoutMilliseconds':5000,
                  'suspicionTimeoutMilliseconds':1000,'unresponsiveTimeoutMilliseconds':3000}}
                """.formatted(name, remediation));
        stopController = world.everySecond(this::replacePods);
    }

    /** Creates a replica of a LeaderWorkerSet, whose FailureGroup the operator makes from the pods' label. */
    SimGroup(World world, String namespace, String name, int size) {
        this.world = world;
        this.name = name;
        this.namespace = namespace;
        this.path = path(namespace, name);
        this.replicas = size;
        this.owner = SimOwner.LEADER_WORKER_SET;
        String prefix = path + "-";
        world.api.model.watch(change -> {
            if (change.path().startsWith(prefix) && !change.after().isMissingNode()) {
                path = change.path();
                onChange(change.after());
            }
        });
        stopController = world.everySecond(this::replacePods);
    }

    static String path(String namespace, String name) {
        return "/apis/fusebox.dev/v1alpha1/namespaces/" + namespace + "/failuregroups/" + name;
    }

    /** Returns the name by which agents know the group. */
    String key() {
        return namespace + path.substring(path.lastIndexOf('/'));
    }

    boolean hasAgents() {
        return bare.isEmpty() && server.map(replica -> replica.spec.hasAgents()).orElse(true);
    }

    private void create(String spec) {
        world.api.store(
                path,
                "{'metadata':{'name':'%1$s','namespace':'%1$s','uid':'%1$s-%2$d','generation':%2$d},'spec':%3$s}"
                        .formatted(name, generation++, spec));
    }

    /** Deletes the FailureGroup, and creates it again with the same spec. */
    public void recreate() {
        world.api.whenUp(() -> {
            world.api.model.end(path);
            create(lastSpec.toString());
        });
    }

    /** Deletes the FailureGroup alone. After that time it is created again, with timeouts of a few seconds. */
    public void deleteFor(double seconds) {
        world.api.whenUp(() -> {
            if (!world.api.has(path)) {
                return;
            }
            ObjectNode spec = lastSpec.deepCopy();
            spec.withObject("/detection")
                    .put("suspicionTimeoutMilliseconds", 1_000)
                    .put("unresponsiveTimeoutMilliseconds", 3_000);
            world.log("the group " + name + " is deleted");
            world.api.model.end(path);
            world.after(seconds, () -> create(spec.toString()));
        });
    }

    void delete() {
        deleted = true;
        stopController.run();
        String pods = "/api/v1/namespaces/" + name + "/pods/";
        world.api.model.paths().stream().filter(each -> each.startsWith(pods)).forEach(world.api::remove);
        world.api.remove(path);
    }

    /** Changes fields of the spec. */
    public void edit(String fields) {
        world.api.merge(path, "{'metadata':{'generation':%d},'spec':{%s}}".formatted(generation++, fields));
    }

    public void editRemediation(String fields) {
        edit("'remediation':{" + fields + "}");
    }

    /** Makes a PodDisruptionBudget refuse all evictions, or none. */
    public void setEvictionsRefused(boolean now) {
        evictionsRefused = now;
        world.api.model.budget(name, now ? 0 : Integer.MAX_VALUE);
    }

    /** Returns what the operator would read about that budget, which demands all pods. */
    HubInput.BudgetsRead budgets() {
        DisruptionBudget all = new DisruptionBudget(name, List.of(), replicas, replicas, false, true, false, false);
        return new HubInput.BudgetsRead(
                name + "/" + name,
                world.api.model.stored(path).at("/metadata/uid").asText(),
                Optional.of(evictionsRefused ? List.of(all) : List.of()));
    }

    boolean restartsContainers() {
        return workload.map(its -> its.policy.restartsContainers()).orElse(true);
    }

    boolean refusesEvictions() {
        return evictionsRefused;
    }

    /** Returns what the stored spec allows. */
    RemediationPolicy policy() {
        return policy;
    }

    boolean burns() {
        return !lastSpec.path("fate").asText().equals("None");
    }

    boolean allowsActions() {
        return policy.mode() == RemediationPolicy.Mode.ENFORCE
                && policy.pauseRequests().isEmpty();
    }

    /** Returns the live pods, oldest first. */
    public List<SimPod> pods() {
        return world.pods.stream()
                .filter(pod -> pod.group == this && pod.isLive())
                .toList();
    }

    public SimPod pod(int index) {
        return pods().get(index);
    }

    public JsonNode status() {
        return world.api.model.stored(path).path("status");
    }

    public JsonNode condition(String type) {
        return status().path("conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(type))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    public String reason(String type) {
        return condition(type).path("reason").asText();
    }

    /** Returns whether the status shows an intact group in which all replicas are healthy. */
    public boolean isWhole() {
        return status().path("fuse").asText().equals("Intact")
                && status().at("/members/healthy").asInt() == replicas
                && status().path("suspects").isEmpty();
    }

    private void onChange(JsonNode group) {
        if (group.has("spec") && !group.path("spec").equals(lastSpec)) {
            lastSpec = group.path("spec");
            try {
                policy = SpecReader.spec(ApiServer.convert(group, FailureGroup.class))
                        .remediation();
            } catch (IllegalArgumentException invalid) {
                world.log("the spec of " + name + " is invalid: " + invalid.getMessage());
                policy = RemediationPolicy.DEFAULT;
            }
        }
        String line = "  status of %s: epoch %s %s, %s of %s healthy, suspects %s, %s, %s"
                .formatted(
                        name,
                        status().path("epoch"),
                        status().path("fuse").asText(),
                        status().at("/members/healthy"),
                        status().at("/members/selected"),
                        status().path("suspects").findValuesAsText("podName"),
                        reason("RemediationAllowed"),
                        reason("Stalled"));
        if (group.has("status") && !line.equals(loggedStatus)) {
            loggedStatus = line;
            world.log(line);
        }
    }

    private void replacePods() {
        if (!world.api.isUp()) {
            return;
        }
        if (workload.isPresent()) {
            workload.get().sync();
            return;
        }
        List<SimPod> awaited = world.pods.stream()
                .filter(pod -> pod.group == this && owner != SimOwner.REPLICA_SET)
                .filter(pod -> !pod.isLive() && world.api.has(pod.path))
                .toList();
        awaited.stream().filter(SimPod::isReplaceable).forEach(pod -> world.api.remove(pod.path));
        if (owner.recreatesAllPods() && !awaited.isEmpty()) {
            pods().forEach(pod -> world.api.delete(pod.path, Map.of()));
            return;
        }
        for (int missing = replicas - pods().size() - awaited.size(); missing > 0; missing--) {
            List<SimNode> used = world.pods.stream()
                    .filter(pod -> pod.group == this && !pod.isGone())
                    .map(pod -> pod.node)
                    .toList();
            world.nodes.stream()
                    .filter(SimNode::takesPods)
                    .min(Comparator.comparingInt(node -> Collections.frequency(used, node)))
                    .ifPresent(node -> world.add(
                            new SimPod(world, new PodManifest(this, world.nextHost(), OptionalInt.empty()), node)));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
