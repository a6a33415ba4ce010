package dev.fusebox.world.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.google.common.base.Suppliers;
import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.hub.HubInput;
import dev.fusebox.operator.kubernetes.ApiServerModel;
import dev.fusebox.operator.kubernetes.GroupSync;
import dev.fusebox.operator.kubernetes.readers.NodeReader;
import dev.fusebox.operator.kubernetes.readers.PodReader;
import dev.fusebox.operator.workload.sync.PodIndex;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** A replica's watches and its queue of groups to reconcile, which fabric8 and the Operator SDK provide in a pod. */
final class Informers {
    private static final long DELAY_NANOS = World.nanos(0.003);

    /** The operator reconnects a watch that has answered no ping for this long. */
    private static final int SILENCE_SECONDS = 6;

    final PodIndex pods = new PodIndex();

    private final World world;
    private final Replica replica;
    private final GroupSync sync;
    private final List<ApiServerModel.Change> undelivered = new ArrayList<>();

    /** A follower reads none of these groups, so each is converted at its first use. */
    private final Map<String, Supplier<FailureGroup>> cache = new TreeMap<>();

    private final Set<String> queued = new HashSet<>();

    /** The groups whose slow status write is under way. The SDK reconciles a group only after its previous write. */
    private final Set<String> writing = new HashSet<>();

    private boolean connected = true;
    private boolean dead;
    private int silentSeconds;
    private int delays;

    Informers(World world, Replica replica) {
        this.world = world;
        this.replica = replica;
        this.sync = new GroupSync(replica.hub, replica::submit);
        ApiServerModel model = world.api.model;
        // Nodes are listed before pods.
        model.paths()
                .reversed()
                .forEach(path ->
                        onChange(new ApiServerModel.Change(path, MissingNode.getInstance(), model.stored(path))));
        model.watch(this::onChange);
        replica.process.every(World.nanos(1), this::checkConnection);
    }

    private void onChange(ApiServerModel.Change change) {
        if (!replica.process.hasEnded()) {
            undelivered.add(change);
            replica.process.after(DELAY_NANOS, this::deliver);
        }
    }

    void delay(double seconds) {
        delays++;
        replica.process.after(World.nanos(seconds), () -> {
            delays--;
            deliver();
        });
    }

    void silence() {
        dead = true;
    }

    boolean isSilent() {
        return connected && (dead || replica.link.hangs());
    }

    private void checkConnection() {
        silentSeconds = isSilent() ? silentSeconds + 1 : 0;
        if (silentSeconds >= SILENCE_SECONDS || !connected) {
            dead = false;
            // After an outage, the back-off ends at a random time.
            connected = replica.link.isOpen() && world.random.nextInt(4) == 0 && !replica.link.refuses();
        } else {
            connected = isSilent() || replica.link.isOpen();
        }
        replica.submit(new HubInput.LeaseWatch(connected, replica.nowNanos()));
        deliver();
    }

    private void deliver() {
        while (connected && delays == 0 && !isSilent() && !replica.link.cutOff && !undelivered.isEmpty()) {
            deliver(undelivered.removeFirst());
        }
    }

    private void deliver(ApiServerModel.Change change) {
        boolean deleted = change.after().isMissingNode();
        JsonNode object = deleted ? change.before() : change.after();
        String name = object.path("metadata").path("name").asText();
        if (change.path().startsWith(SimNode.LEASES)) {
            replica.submit(
                    deleted
                            ? new HubInput.LeaseDeleted(name)
                            : new HubInput.LeaseSeen(
                                    name,
                                    object.at("/spec/renewTime").asText(),
                                    World.nanos(SimNode.LEASE_SECONDS),
                                    replica.nowNanos()));
        } else if (change.path().startsWith(SimNode.NODES)) {
            replica.submit(
                    deleted
                            ? new HubInput.NodeDeleted(name)
                            : new HubInput.NodeChanged(NodeReader.fact(ApiServer.convert(object, Node.class))));
        } else if (change.path().contains("/pods/")) {
            deliverPod(object, deleted);
            if (change.before().isMissingNode()) {
                readRules(object.path("metadata"));
                world.groups.stream()
                        .filter(group ->
                                group.workload.isPresent() && group.server.isEmpty() && world.api.has(group.path))
                        .forEach(group -> replica.submit(group.budgets()));
            }
        } else if (change.path().contains("/failuregroups/")) {
            String key = object.path("metadata").path("namespace").asText() + "/" + name;
            Supplier<FailureGroup> group = Suppliers.memoize(() -> ApiServer.convert(object, FailureGroup.class))::get;
            if (deleted) {
                cache.remove(key);
                sync.deleted(group.get());
            } else {
                cache.put(key, group);
                if (replica.leadership.isLeader()) {
                    sync.confirmEpoch(group.get());
                }
                enqueue(key);
            }
        }
    }

    private void deliverPod(JsonNode object, boolean deleted) {
        if (deleted) {
            String uid = object.at("/metadata/uid").asText();
            replica.submit(new HubInput.PodDeleted(uid));
            pods.deleted(object.at("/metadata/namespace").asText(), uid);
        } else {
            Pod pod = ApiServer.convert(object, Pod.class);
            PodFact fact = PodReader.fact(pod);
            replica.submit(new HubInput.PodChanged(fact));
            pods.changed(pod, fact);
        }
    }

    Stream<FailureGroup> groups() {
        return cache.values().stream().map(Supplier::get);
    }

    private void readRules(JsonNode pod) {
        world.groups.stream()
                .filter(group -> group.name.equals(pod.path("namespace").asText()))
                .forEach(group -> group.workload
                        .map(IndexedWorkload::rules)
                        .ifPresent(rules -> Stream.concat(
                                        Stream.of(pod.path("uid").asText()),
                                        group.pods().stream().map(other -> other.name))
                                .forEach(uid -> replica.submit(new HubInput.RulesRead(Map.of(uid, rules))))));
    }

    void reconcileAll() {
        cache.keySet().forEach(this::enqueue);
    }

    void enqueue(String key) {
        enqueue(key, DELAY_NANOS);
    }

    private void enqueue(String key, long afterNanos) {
        if (queued.add(key)) {
            replica.process.after(afterNanos, () -> reconcile(key));
        }
    }

    private void reconcile(String key) {
        queued.remove(key);
        Supplier<FailureGroup> cached = cache.get(key);
        if (cached == null || !replica.leadership.isLeader()) {
            return;
        }
        FailureGroup copy = cached.get();
        String path = SimGroup.path(
                copy.getMetadata().getNamespace(), copy.getMetadata().getName());
        if (!replica.link.isOpen() || world.operators.groupsDelayed || writing.contains(key)) {
            enqueue(key, World.nanos(1));
        } else if (!sync.mustRead(copy)) {
            reconcile(copy, path);
        } else if (world.api.has(path)) {
            reconcile(ApiServer.convert(world.api.model.stored(path), FailureGroup.class), path);
        }
    }

    private void reconcile(FailureGroup group, String path) {
        sync.sync(group, replica.nowNanos(), world.wall())
                .filter(status -> !GroupSync.hasStatus(group, status))
                .map(status -> GroupSync.document(group, status))
                .ifPresent(document -> write(group, path, document));
    }

    private void write(FailureGroup group, String path, FailureGroup document) {
        String key = GroupSync.key(group);
        long latencyNanos = World.nanos(replica.link.latencySeconds() + world.operators.statusWriteSeconds);
        if (latencyNanos > 0) {
            writing.add(key);
        }
        replica.process.after(DELAY_NANOS + latencyNanos, () -> {
            writing.remove(key);
            String target = path + "/status?fieldManager=fusebox-operator&force=true";
            boolean written = replica.link
                    .answer(() -> world.api.patch(target, ApiServerModel.APPLY, document))
                    .good();
            if (written) {
                world.operators.onStatusWrite.accept(document);
            }
            if (!written || !GroupSync.life(document).equals(GroupSync.life(group))) {
                replica.process.after(World.nanos(1), () -> enqueue(key));
            }
        });
    }
}
