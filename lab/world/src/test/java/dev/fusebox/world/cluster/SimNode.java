package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A node with its kubelet, and what the node controller and the pod garbage collector do about it. */
public final class SimNode {
    /** The taint with which a cloud reports a machine as off. */
    public static final String SHUTDOWN = "node.cloudprovider.kubernetes.io/shutdown";

    /** The devices of each node. A job that reports its pace asks for all of them. */
    public static final String GPUS = "{'nvidia.com/gpu':'2'}";

    static final String NODES = "/api/v1/nodes/";
    static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/";
    static final String FENCES = "/apis/fence.example/v1/namespaces/fusebox-system/fences/";
    static final int LEASE_SECONDS = 40;
    private static final String OTHERS = "/api/v1/namespaces/others/pods/";
    private static final int RENEW_SECONDS = 10;
    private static final int GRACE_SECONDS = 50;

    /** The operator may learn of a repair this late: links are read once a minute, and an action takes its time. */
    private static final int STALE_SLOWNESS_SECONDS = 120;

    public final String name;
    public final String path;

    /** Whether the kubelet alone cannot reach the API server. */
    public boolean kubeletSilent;

    /** Whether an administrator has cordoned the node to work on it. */
    public boolean heldByPerson;

    /** Whether applications crash here soon after each start, as on a broken GPU. */
    public boolean crashesApplications;

    public final List<NodeDefect> defects = new ArrayList<>();

    boolean onIsland;

    /** The pods of {@link World#pods} that were placed here. */
    final List<SimPod> placed = new ArrayList<>();

    private final World world;

    /** The names of the two pods here that belong to no group. */
    private final List<String> otherPods = new ArrayList<>();

    private final List<Slowness> slowness = new ArrayList<>();
    private double slowedUntil = Double.NEGATIVE_INFINITY;
    private String zone = "";
    private int powerCuts;
    private boolean cutOff;
    private boolean ready;
    private double renewedAt;
    private double seenAt;

    SimNode(World world, String name) {
        this.world = world;
        this.name = name;
        this.path = NODES + name;
        this.renewedAt = -world.random.nextInt(RENEW_SECONDS);
        register();
        world.everySecond(this::sync);
    }

    private void register() {
        world.api.store(
                path,
                "{'metadata':{'name':'%s','uid':'%s-%d'},'spec':{},'status':{'capacity':%s}}"
                        .formatted(name, name, (long) world.now(), GPUS));
        ready = false;
        heldByPerson = false;
    }

    /** Returns the pods that the API server has on this node, or that still run on it. */
    public List<SimPod> pods() {
        return placed.stream().filter(pod -> !pod.isGone()).toList();
    }

    public void slowDown(Slowness fault) {
        slowness.add(fault);
    }

    public void repair(Slowness fault) {
        slowedUntil = slowdown() > 0 ? world.now() : slowedUntil;
        slowness.remove(fault);
    }

    public List<Slowness> slowness() {
        return List.copyOf(slowness);
    }

    /** Returns by how much the node makes each step of a job longer: 0.25 for a quarter. */
    public double slowdown() {
        return slowdown(_ -> true);
    }

    double slowdown(Predicate<Slowness.Cause> counts) {
        double size = 0;
        for (Slowness fault : slowness) {
            size = counts.test(fault.cause()) ? Math.max(size, fault.size()) : size;
        }
        return size;
    }

    /** Returns whether the node slows a job, or has done so until a moment ago. */
    public boolean hasJustSlowed() {
        return slowdown() > 0 || world.now() - slowedUntil <= STALE_SLOWNESS_SECONDS;
    }

    public void powerOff() {
        powerCuts++;
        pods().forEach(pod -> pod.kill(false));
    }

    /** Ends one {@link #powerOff}. */
    public void powerOn() {
        powerCuts--;
    }

    public boolean hasPower() {
        return powerCuts == 0;
    }

    /** Shows a new boot in the Node's status. */
    public void reportNewBoot() {
        world.api.mergeStatus(path, "{'nodeInfo':{'bootID':'%08x'}}".formatted((long) world.now()));
    }

    /** Returns what the Node says of its machine's past: its boot and its record. */
    public List<String> history() {
        JsonNode node = world.api.model.stored(path);
        return List.of(
                node.at("/status/nodeInfo/bootID").asText(),
                node.at("/metadata/annotations").path(NodeFact.RECORD).asText());
    }

    /** Returns the entries of the Node's record. */
    List<JsonNode> record() {
        return ApiServerModel.parse(history().getLast()).valueStream().toList();
    }

    /** Lets the Node stand for a machine with that past. */
    public void takeHistory(List<String> past) {
        if (!past.equals(history())) {
            String record = past.getLast().isEmpty()
                    ? "null"
                    : TextNode.valueOf(past.getLast()).toString();
            world.api.merge(path, "{'metadata':{'annotations':{'" + NodeFact.RECORD + "':" + record + "}}}");
            world.api.mergeStatus(path, "{'nodeInfo':{'bootID':'" + past.getFirst() + "'}}");
        }
    }

    public void setCutOff(boolean now) {
        cutOff = now;
        pods().forEach(SimPod::updateNetwork);
    }

    /** Evicts all pods, terminating ones too, as {@code kubectl drain} does. */
    public void evictAll() {
        pods().forEach(SimPod::evict);
        otherPods.forEach(pod -> world.api.post(OTHERS + pod + "/eviction", Map.of()));
    }

    /** Ends the evicted pods of other tenants, and starts new ones. */
    private void syncOtherPods() {
        for (String pod : List.copyOf(otherPods)) {
            if (world.api.model.stored(OTHERS + pod).path("metadata").has("deletionTimestamp")) {
                otherPods.remove(pod);
                world.api.remove(OTHERS + pod);
            }
        }
        if (otherPods.size() < 2 && takesPods()) {
            otherPods.add(name + "-" + (long) world.now());
            world.api.store(
                    OTHERS + otherPods.getLast(),
                    "{'metadata':{'name':'%1$s','uid':'%1$s','namespace':'others'},'spec':{'nodeName':'%2$s'}}"
                            .formatted(otherPods.getLast(), name));
        }
    }

    /** Deletes the Node and its Lease. A kubelet that comes back registers a new one. */
    public void delete() {
        world.api.remove(path);
        world.api.remove(LEASES + name);
        world.api.remove(FENCES + name);
    }

    public void setUnschedulable(boolean now) {
        world.api.merge(path, "{'spec':{'unschedulable':%s}}".formatted(now ? "true" : "null"));
    }

    public String zone() {
        return zone;
    }

    public void setZone(String now) {
        zone = now;
        world.api.merge(path, "{'metadata':{'labels':{'topology.kubernetes.io/zone':'" + now + "'}}}");
    }

    /** Adds a NoSchedule taint to those that the node has. */
    public void addTaint(String key) {
        addTaint(key, "NoSchedule");
    }

    public void addTaint(String key, String effect) {
        world.api.whenUp(() -> {
            String others = taints().map(taint -> taint + ",").collect(Collectors.joining());
            world.api.merge(path, "{'spec':{'taints':[%s{'key':'%s','effect':'%s'}]}}".formatted(others, key, effect));
        });
    }

    public Stream<JsonNode> taints() {
        return world.api.model.stored(path).path("spec").path("taints").valueStream();
    }

    /** Returns the number of PreferNoSchedule taints. */
    public long softTaints() {
        return taints().filter(taint -> taint.path("effect").asText().equals("PreferNoSchedule"))
                .count();
    }

    boolean isShutDown() {
        return taints().anyMatch(taint -> Set.of(SHUTDOWN, "node.kubernetes.io/out-of-service")
                .contains(taint.path("key").asText()));
    }

    public boolean isUnschedulable() {
        return world.api.model.stored(path).path("spec").path("unschedulable").asBoolean();
    }

    /** Returns whether the node has an object made from the remediation template. */
    public boolean isFenced() {
        return world.api.has(FENCES + name);
    }

    /** Returns whether the node has Fusebox's cordon, NoSchedule taint or remediation. */
    public boolean isHeld() {
        JsonNode mark = world.api.model.stored(path).at("/metadata/annotations").path(NodeFact.MARKER);
        return isFenced() || (mark.isTextual() && !mark.asText().endsWith("/avoid.taint"));
    }

    /** Returns whether the node controller shows the node as Ready. */
    public boolean isReady() {
        return ready;
    }

    /** Returns whether the scheduler may place a pod here. */
    public boolean takesPods() {
        return ready
                && world.api.has(path)
                && !isUnschedulable()
                && taints().allMatch(taint -> taint.path("effect").asText().equals("PreferNoSchedule"));
    }

    /** Returns whether the node controller has yet to notice that the kubelet is silent. */
    boolean isOverdue() {
        return ready && !reachesApi();
    }

    public boolean isCutOff() {
        return cutOff || onIsland;
    }

    boolean dropsAllPackets() {
        return cutOff;
    }

    /** Returns whether the kubelet runs, and reaches the API server. */
    public boolean reachesApi() {
        return hasPower() && !isCutOff() && !kubeletSilent;
    }

    /** Returns whether neither the kubelet nor any member on the node can be reached. */
    boolean isLost() {
        return !reachesApi() && pods().stream().noneMatch(SimPod::isReachable);
    }

    private void sync() {
        if (!world.api.isUp()) {
            // The node controller starts again with the API server.
            seenAt = world.now();
        } else if (reachesApi()) {
            report();
        } else if (world.now() - seenAt >= GRACE_SECONDS) {
            giveUp();
        }
    }

    private void report() {
        seenAt = world.now();
        if (!world.api.has(path)) {
            register();
        }
        if (!ready) {
            ready = true;
            world.api.setCondition(path, "Ready", "True");
        }
        if (world.now() - renewedAt >= RENEW_SECONDS) {
            renewedAt = world.now();
            world.api.store(
                    LEASES + name, "{'metadata':{'name':'" + name + "'},'spec':{'renewTime':'" + world.wall() + "'}}");
        }
        pods().forEach(SimPod::sync);
        syncOtherPods();
    }

    private void giveUp() {
        if (ready) {
            ready = false;
            world.api.setCondition(path, "Ready", "Unknown");
            pods().forEach(SimPod::markNotReady);
        }
        for (SimPod pod : pods()) {
            if (!world.api.has(path)) {
                collect(pod);
            } else if (pod.isLive() && world.now() - seenAt - GRACE_SECONDS >= pod.group.tolerationSeconds) {
                world.log("Kubernetes deletes " + pod + ", whose node does not answer");
                world.api.delete(pod.path, Map.of());
            }
        }
    }

    /** The pod collector marks the pod of a deleted Node as failed, without asking its kubelet, and then deletes it. */
    private void collect(SimPod pod) {
        if (world.api.has(pod.path)) {
            world.log("the pod collector removes " + pod);
            world.api.mergeStatus(pod.path, "{'phase':'Failed'}");
            world.after(0.5, () -> world.api.remove(pod.path));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
