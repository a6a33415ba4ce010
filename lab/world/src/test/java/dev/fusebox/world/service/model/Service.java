package dev.fusebox.world.service.model;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.World;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A clustered service in a namespace of its own, with or without Fusebox. Times are seconds. Not thread-safe. */
public final class Service implements AutoCloseable {
    /** The name of the namespace, the workload, the FailureGroup and the budget. */
    public static final String NAME = "store";

    public static final String GROUP_PATH = "/apis/fusebox.dev/v1alpha1/namespaces/" + NAME + "/failuregroups/" + NAME;

    private static final int TOLERATION_SECONDS = 300;

    public final World world;
    public final ServiceSpec spec;
    public final BudgetController budget;
    public final Network network = new Network(this);
    public final Neighbours neighbours = new Neighbours(this);

    /** The Service of all members, and then that of the primary if there is one. */
    public final List<Endpoints> endpoints = new ArrayList<>();

    /** Sees each mark of Fusebox, and each renewal, when it is stored. */
    public BiConsumer<ServicePod, Mark> onMark = (pod, mark) -> {};

    /** Sees each pod that Fusebox stops, before its kubelet does. The text names the action. */
    public BiConsumer<ServicePod, String> onRepair = (pod, action) -> {};

    /** Whether the service has data. Before that, init containers and servers start within seconds. */
    public boolean hasData;

    /** Whether the init container of the next new pod never ends. */
    public boolean nextInitHangs;

    final boolean hasFusebox;
    private final Instant origin;
    private final WorkloadObject workload = new WorkloadObject(this);
    private final Runnable controller;
    private final Placement placement = new Placement(this);
    private final List<ServicePod> everyPod = new ArrayList<>();
    private final Set<String> damagedVolumes = new HashSet<>();
    private final Map<SimNode, Double> notReadySince = new HashMap<>();
    private List<ServicePod> pods = List.of();
    private int wanted;
    private int revision = 1;
    private boolean changed = true;

    /** Installs the service, and with Fusebox its FailureGroup too. The world's own referees stop. */
    public Service(World world, ServiceSpec spec, boolean hasFusebox) {
        this.world = world;
        this.spec = spec;
        this.hasFusebox = hasFusebox;
        origin = world.wall().minusNanos(World.nanos(world.now()));
        budget = new BudgetController(this);
        controller = switch (spec.kind()) {
            case ORDERED_STATEFUL_SET, PARALLEL_STATEFUL_SET -> new StatefulSetController(this);
            case DEPLOYMENT -> new DeploymentController(this);
            case DAEMON_SET -> new DaemonSetController(this);
        };
        endpoints.add(new Endpoints(this, NAME, pod -> true));
        if (spec.setting().hasPrimary()) {
            endpoints.add(new Endpoints(this, NAME + "-primary", pod -> pod.index == 0));
        }
        world.referee.stop.run();
        world.operators.getsAnswer = network::getsAnswer;
        world.api.front = new ServiceApi(this, world.api.model);
        world.api.model.watch(this::onChange);
        world.api.store("/api/v1/namespaces/" + NAME, "{'metadata':{'name':'" + NAME + "'}}");
        scale(spec.members());
        world.everySecond(this::sync);
        if (hasFusebox) {
            world.operators.readWorkloads();
            world.api.store(
                    GROUP_PATH,
                    "{'metadata':{'name':'%1$s','namespace':'%1$s','uid':'uid-group','generation':1},'spec':%2$s}"
                            .formatted(
                                    NAME,
                                    spec.group()
                                            .json(
                                                    spec.setting().detectsQuickly(),
                                                    spec.shape().actsOnPeersOnly())));
        } else {
            world.operators.close();
        }
    }

    /** Returns the pods that the API server has, oldest first. */
    public List<ServicePod> pods() {
        return pods;
    }

    /** Returns the newest member's pod with that index, even if it terminates or has gone. */
    public Optional<ServicePod> newestPod(int index) {
        return everyPod.reversed().stream()
                .filter(pod -> pod.role == Role.MEMBER && pod.index == index)
                .findFirst();
    }

    /** Returns the workload's replicas. */
    public int wanted() {
        return wanted;
    }

    /** Returns whether a pod of the workload fits no node. */
    public boolean lacksRoom() {
        return placement.hasPendingPod();
    }

    public int quorum() {
        return wanted / 2 + 1;
    }

    public boolean hasQuorum() {
        return pods.stream().filter(ServicePod::serves).count() >= quorum();
    }

    public double now() {
        return world.now();
    }

    public void scale(int replicas) {
        wanted = replicas;
        workload.edit();
        changed = true;
    }

    /** Changes the pod template, which begins a rolling update. */
    public void rollOut() {
        revision++;
        workload.edit();
        changed = true;
    }

    /** Damages the pod's volume. It outlives its pod, except in a Deployment. */
    public void damage(ServicePod pod) {
        damagedVolumes.add(volume(pod));
        pod.crash();
    }

    /** Switches the node off, until {@link SimNode#powerOn}. */
    public void powerOff(SimNode node) {
        node.powerOff();
        selected().filter(pod -> pod.node == node).forEach(ServicePod::powerOff);
    }

    /** Evicts the pod if the budget allows it, as a drain does. That leaves the pods of a DaemonSet alone. */
    public void tryEviction(ServicePod pod) {
        if (spec.kind() != ServiceSpec.Kind.DAEMON_SET && budget.allowsEviction(pod)) {
            world.api.model.post(pod.object.path + "/eviction", Map.of());
        }
    }

    public void delete(ServicePod pod) {
        if (!pod.isDeleted()) {
            world.api.model.delete(pod.object.path, Map.of());
        }
    }

    int revision() {
        return revision;
    }

    int initSeconds() {
        return hasData ? spec.start().initSeconds() : 1;
    }

    int loadSeconds() {
        return hasData ? spec.start().loadSeconds() : 1;
    }

    boolean isDamaged(ServicePod pod) {
        return damagedVolumes.contains(volume(pod));
    }

    private String volume(ServicePod pod) {
        return spec.hasStableMembers() && pod.role == Role.MEMBER ? NAME + pod.index : pod.name;
    }

    /** Returns whether a server that has loaded its data may finish its start. */
    boolean admits(Server joining) {
        return !spec.start().needsQuorum()
                || pods.stream()
                                .filter(pod -> !pod.isDamaged())
                                .flatMap(pod -> pod.main.server().stream())
                                .filter(other -> other != joining && other.hasLoaded())
                                .count()
                        >= Math.min(quorum(), wanted - 1);
    }

    /** Creates a member's pod. The controller must ask again while it fits no node. */
    void createPod(String name, int index, int itsRevision) {
        placement.place(name, index, itsRevision).ifPresent(node -> {
            ServicePod pod = new ServicePod(this, Role.MEMBER, name, index, itsRevision, node, nextInitHangs);
            nextInitHangs = false;
            pods = Stream.concat(pods.stream(), Stream.of(pod)).toList();
            create(pod);
        });
    }

    void create(ServicePod pod) {
        everyPod.add(pod);
        pod.object.create();
        network.update();
    }

    /** Returns the pods that have a node, and that the group's selector takes in. */
    Stream<ServicePod> selected() {
        return Stream.concat(pods.stream(), neighbours.pods().stream());
    }

    void marked(ServicePod pod, Mark mark) {
        world.log("FUSEBOX marks " + pod + " with " + mark.reason);
        onMark.accept(pod, mark);
    }

    void repaired(ServicePod pod, String action) {
        world.log("FUSEBOX " + action + " " + pod);
        onRepair.accept(pod, action);
    }

    /** Returns that time as Kubernetes writes it, in whole seconds. */
    String timestamp(double seconds) {
        return origin.plusSeconds((long) seconds).toString();
    }

    /** Parses JSON that has single quotes. */
    static JsonNode json(String text) {
        return ApiServerModel.parse(text.replace('\'', '"'));
    }

    private void onChange(ApiServerModel.Change change) {
        if (change.path().startsWith(PodObject.PODS)) {
            changed = true;
            if (change.after().isMissingNode()) {
                pods = pods.stream()
                        .filter(pod -> !pod.object.path.equals(change.path()))
                        .toList();
            }
            selected()
                    .filter(pod -> pod.object.path.equals(change.path()))
                    .forEach(pod -> pod.object.onChange(change.after()));
            world.after(0.01, budget::store);
            world.after(0.02, () -> endpoints.forEach(Endpoints::store));
        }
    }

    private void sync() {
        world.nodes.forEach(this::controlNode);
        selected().forEach(ServicePod::sync);
        if (changed || lacksRoom()) {
            changed = false;
            placement.run(controller);
            workload.store();
            budget.store();
        }
    }

    /** Does what the node controller does with the pods of a node that is not ready. */
    private void controlNode(SimNode node) {
        if (node.isReady() || node.reachesApi()) {
            notReadySince.remove(node);
            return;
        }
        List<ServicePod> its = pods.stream().filter(pod -> pod.node == node).toList();
        Double since = notReadySince.putIfAbsent(node, now());
        if (since == null) {
            its.forEach(pod -> pod.object.markNotReady());
        } else if (now() - since >= TOLERATION_SECONDS && spec.kind() != ServiceSpec.Kind.DAEMON_SET) {
            its.forEach(this::delete);
        }
    }

    @Override
    public void close() {
        everyPod.forEach(pod -> pod.sidecar.ifPresent(Sidecar::removeFiles));
    }
}
