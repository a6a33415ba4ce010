package dev.fusebox.world.cluster;

import dev.fusebox.operator.facts.NodeFact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.ToIntBiFunction;

/** Places the pods of an {@link IndexedWorkload} on nodes with limited room, and models an autoscaler. */
public final class Scheduler {
    /** The seed of each pod's order of the nodes. Without one, a pod returns to the first node that fits. */
    public OptionalLong draws = OptionalLong.empty();

    /** How long after a pod has found no room a new node is ready. */
    public OptionalDouble autoscalerSeconds = OptionalDouble.empty();

    /** Whether the autoscaler has Fusebox's taint as a status taint, as the manual demands. */
    public boolean autoscalerKnowsTaint = true;

    /** Whether each index has a local volume on its first node. */
    public boolean pinned;

    /** The nodes in each pool, of which the job may use only one at a time. */
    public int poolSize = Integer.MAX_VALUE;

    /** Whether a PreferNoSchedule taint has no effect, as under Kueue's own placement. */
    public boolean ignoresSoftTaints;

    /** Orders the nodes for a start of all pods, given the number of restarts so far. The least comes first. */
    public ToIntBiFunction<Integer, SimNode> orderForAllPods = (restarts, node) -> 0;

    /** The nodes that the job does not fit, or whose room another tenant has taken. */
    public final Set<SimNode> taken = new HashSet<>();

    private final World world;
    private final int podsPerNode;
    private final Map<Integer, List<SimNode>> placed = new HashMap<>();
    private final Set<Integer> provisioning = new HashSet<>();

    Scheduler(World world, int podsPerNode) {
        this.world = world;
        this.podsPerNode = podsPerNode;
    }

    /**
     * Chooses the node for the next pod with that index, given the nodes of the job's other pods.
     *
     * @param startOfAll the number of restarts, if the pod is part of a start of all pods
     */
    Optional<SimNode> place(int index, OptionalInt startOfAll, List<SimNode> used) {
        List<SimNode> earlier = placed.computeIfAbsent(index, first -> new ArrayList<>());
        Optional<SimNode> found = world.nodes.stream()
                .filter(node -> hasRoom(node) && (!pinned || earlier.isEmpty() || earlier.getFirst() == node))
                .filter(node -> used.stream().allMatch(other -> pool(other) == pool(node)))
                .min(Comparator.<SimNode>comparingLong(node -> -freeInPoolOf(node))
                        .thenComparingLong(node -> ignoresSoftTaints ? 0 : node.softTaints())
                        .thenComparingInt(node ->
                                startOfAll.isPresent() ? orderForAllPods.applyAsInt(startOfAll.getAsInt(), node) : 0)
                        .thenComparingLong(node -> draw(index, earlier.size(), node)));
        found.ifPresent(earlier::add);
        if (found.isEmpty() && !pinned && autoscalerSeconds.isPresent() && fitsTemplate() && provisioning.add(index)) {
            world.after(autoscalerSeconds.getAsDouble(), () -> {
                world.log("the autoscaler adds a node");
                world.nodes.add(new SimNode(world, "n" + world.nodes.size()));
                world.after(5, () -> provisioning.remove(index));
            });
        }
        return found;
    }

    /**
     * The cluster autoscaler adds a node only if the pod would fit its template. That is a copy of the pool's first ready
     * node without a cordon, with all taints that the autoscaler does not know. Of those, this model has only Fusebox's.
     */
    private boolean fitsTemplate() {
        return autoscalerKnowsTaint
                || world.nodes.stream()
                        .filter(node -> node.isReady() && world.api.has(node.path) && !node.isUnschedulable())
                        .limit(1)
                        .flatMap(SimNode::taints)
                        .noneMatch(taint -> taint.path("key").asText().equals(NodeFact.TAINT)
                                && taint.path("effect").asText().equals("NoSchedule"));
    }

    private long draw(int index, int generation, SimNode node) {
        return draws.isEmpty() || generation == 0
                ? 0
                : new SplittableRandom(Objects.hash(draws.getAsLong(), index, generation, node.name)).nextLong();
    }

    private long freeInPoolOf(SimNode node) {
        if (poolSize == Integer.MAX_VALUE) {
            return 0;
        }
        return world.nodes.stream()
                .filter(other -> pool(other) == pool(node) && hasRoom(other))
                .count();
    }

    private int pool(SimNode node) {
        return poolSize == Integer.MAX_VALUE ? 0 : world.nodes.indexOf(node) / poolSize;
    }

    public boolean hasRoom(SimNode node) {
        return !taken.contains(node)
                && node.takesPods()
                && node.pods().stream().filter(pod -> !pod.isReplaceable()).count() < podsPerNode;
    }
}
