package dev.fusebox.world.cluster;

import dev.fusebox.operator.roster.RunRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A controller that keeps one pod for each index, and a scheduler whose nodes have limited room. The scheduler takes
 * the first node that fits, so a replacement returns to a broken node unless something keeps it away.
 */
public final class IndexedWorkload {
    private static final int JOB_BACKOFF_SECONDS = 10;
    private static final int LONGEST_JOB_BACKOFF_SECONDS = 600;

    /** Each sees every pod that gets a node, before its kubelet does. */
    public final List<Consumer<SimPod>> onScheduled = new ArrayList<>();

    final RunRules rules;
    private final World world;
    private final SimGroup group;
    private final int podsPerNode;
    private final List<Place> places = new ArrayList<>();
    private boolean restarting;

    private static final class Place {
        Optional<PodManifest> unscheduled = Optional.empty();
        Optional<SimPod> pod = Optional.empty();
        int backoffSeconds = JOB_BACKOFF_SECONDS;
        double createAt;
    }

    IndexedWorkload(World world, SimGroup group, int podsPerNode) {
        this.world = world;
        this.group = group;
        this.podsPerNode = podsPerNode;
        this.rules = LabelledWorkload.rules(group);
        Stream.generate(Place::new).limit(group.replicas).forEach(places::add);
    }

    /** Returns the scheduled pod with that index. */
    public SimPod pod(int index) {
        return places.get(index).pod.orElseThrow();
    }

    boolean lacksRoom() {
        return places.stream().anyMatch(place -> place.unscheduled.isPresent());
    }

    void sync() {
        restarting |= group.owner.recreatesAllPods()
                && places.stream().flatMap(place -> place.pod.stream()).anyMatch(pod -> !pod.isLive());
        places.forEach(place -> place.pod.ifPresent(pod -> vacate(place, pod)));
        if (restarting) {
            group.pods().forEach(pod -> world.api.delete(pod.path, Map.of()));
            restarting = places.stream().anyMatch(place -> place.pod.isPresent());
        } else {
            IntStream.range(0, group.replicas).forEach(this::fill);
        }
    }

    private void vacate(Place place, SimPod pod) {
        if (pod.isReplaceable() && (!pod.hasFailed() || group.owner.reusesNames())) {
            world.api.remove(pod.path);
            pod.giveUpName();
        } else if (pod.isLive() || (group.owner != SimOwner.REPLICA_SET && !pod.hasFailed())) {
            return;
        }
        place.pod = Optional.empty();
        if (group.owner.replacesFailedPods()) {
            place.createAt = world.now() + place.backoffSeconds;
            place.backoffSeconds = Math.min(LONGEST_JOB_BACKOFF_SECONDS, 2 * place.backoffSeconds);
        }
    }

    private void fill(int index) {
        Place place = places.get(index);
        if (place.pod.isPresent() || world.now() < place.createAt) {
            return;
        }
        PodManifest manifest =
                place.unscheduled.orElseGet(() -> new PodManifest(group, world.nextHost(), OptionalInt.of(index)));
        Optional<SimNode> node = world.nodes.stream().filter(this::hasRoom).findFirst();
        if (node.isPresent()) {
            SimPod pod = new SimPod(world, manifest, node.get());
            world.log(pod + " has index " + index + ", and is scheduled on " + pod.node);
            world.pods.add(pod);
            place.pod = Optional.of(pod);
            place.unscheduled = Optional.empty();
            onScheduled.forEach(listener -> listener.accept(pod));
        } else if (place.unscheduled.isEmpty()) {
            world.log(manifest.uid() + " has index " + index + ", and finds no room");
            world.api.store(manifest.path(), manifest.json(""));
            place.unscheduled = Optional.of(manifest);
        }
    }

    private boolean hasRoom(SimNode node) {
        return node.takesPods()
                && node.pods().stream().filter(pod -> !pod.isReplaceable()).count() < podsPerNode;
    }
}
