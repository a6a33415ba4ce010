package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.job.recovery.Reopening;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.ReleaseRule;
import dev.fusebox.operator.rules.TaintLimit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Decides when Fusebox gives back a node that it has cordoned, tainted or handed to another tool for repair. Such a
 * node is called held, and carries a mark: an annotation that names the FailureGroup for which it was done. The mark
 * outlives that group and the operator's leader, so this class finds the nodes by their marks alone.
 *
 * <p>A node is well if it is Ready, renews its Lease, and has none of the group's {@code nodeConditions}. It is
 * normally released once it has been well for {@code healthyDelaySeconds}, doubled for each earlier recovery in
 * its {@link NodeRecord}. It is released at once when a member's pod fits no node. When a person drains a node that Fusebox has cordoned, only the mark is removed, because an
 * uncordon would let pods return during the maintenance. This class keeps the timers and recognises drains, and
 * {@link Task.Release#isDue} has the conditions. Not thread-safe.
 */
final class HeldNodes {
    /** Evictions within this time count as one drain, which evicts all pods at once and asks again every 5 s. */
    private static final int DRAIN_SECONDS = 30;

    private final Map<String, Held> nodes = new HashMap<>();
    /** The UIDs of the pods that Fusebox has evicted itself, as a bounded set. */
    private final Map<String, Boolean> ownEvictions = new BoundedMap<>(4_096);

    private volatile int count;

    private static final class Held {
        /** Since when the node has been well; empty while it is not. */
        Optional<Long> wellNanos = Optional.empty();
        /**
         * Since when the node has been Ready, and has renewed its Lease. {@link TaintLimit} counts from this time, so
         * that a group's own {@code nodeConditions} cannot keep a live node tainted for ever.
         */
        Optional<Long> aliveNanos = Optional.empty();

        Retry retry = new Retry();

        /** The times of the recent evictions from the node, by pod UID. */
        final Map<String, Long> evictions = new HashMap<>();

        /** How many pods that a drain would evict were still on the node at the last eviction. */
        long podsLeft;
    }

    /** Records that Fusebox itself evicts the pod with the given UID, so that the eviction is not taken for a drain. */
    void onOwnAction(String uid) {
        ownEvictions.put(uid, true);
    }

    /**
     * Records an eviction from a held node. Pods of DaemonSets and static pods do not count as left, because a drain
     * does not evict them.
     */
    void onEviction(PodFact evicted, List<PodFact> onNode, Moment now) {
        Held held = nodes.computeIfAbsent(evicted.node(), name -> new Held());
        held.evictions.values().removeIf(at -> now.secondsSince(at) >= DRAIN_SECONDS);
        held.evictions.put(evicted.uid(), now.nanos());
        held.podsLeft = onNode.stream()
                .filter(pod -> !pod.evicted()
                        && !pod.finished()
                        && !Set.of("DaemonSet", "Node").contains(pod.owner().kind()))
                .count();
    }

    /**
     * Advances the timers of all held nodes, and returns the releases that are due.
     *
     * @param policies the {@code spec.remediation} of a group by its key, or the default if the group is gone
     * @param lacksRoom whether a pod that may need a node of the group with that key fits nowhere
     * @param earlyReasons for a node that was tainted because a job kept failing there, why the job's recovery wants it
     *     back early; empty if it does not
     * @param relapses is told when a held node fails again after it was well
     */
    List<Task> review(
            ClusterView cluster,
            Grants grants,
            Function<String, RemediationPolicy> policies,
            Predicate<String> lacksRoom,
            BiFunction<String, BadNodeMark, Optional<Reopening>> earlyReasons,
            Consumer<NodeRecords.Event> relapses) {
        Moment now = cluster.now();
        nodes.keySet().removeIf(name -> cluster.facts().node(name).isEmpty());
        List<Task> due = new ArrayList<>();
        for (NodeFact node : cluster.facts().nodes()) {
            Optional<NodeMark> mark = NodeMark.parse(node.marker());
            if (mark.isEmpty()) {
                nodes.remove(node.name());
                continue;
            }
            RemediationPolicy policy = policies.apply(mark.get().group());
            Held held = nodes.computeIfAbsent(node.name(), name -> new Held());
            boolean alive = cluster.lease(node.name()) == Lease.FRESH && node.ready() == ConditionStatus.TRUE;
            held.aliveNanos = alive ? Optional.of(held.aliveNanos.orElse(now.nanos())) : Optional.empty();
            boolean well = alive && ReleaseRule.isWell(node, policy);
            if (held.wellNanos.isPresent() && !well) {
                relapses.accept(new NodeRecords.Event(
                        node.name(),
                        now.wall(),
                        NodeRecord.What.UNREADY,
                        mark.get().group()));
            }
            held.wellNanos = well ? Optional.of(held.wellNanos.orElse(now.nanos())) : Optional.empty();
            ReleaseRule rule = new ReleaseRule(
                    held.wellNanos.map(now::secondsSince).orElse(-1L),
                    node.record().recoveries(),
                    lacksRoom.test(mark.get().group()));
            // Kubernetes does not record who evicts a pod. So when others have just evicted more pods than are left,
            // that counts as a drain. A descheduler does not take most pods at once.
            held.evictions.keySet().removeIf(ownEvictions::containsKey);
            boolean ownCordon = node.unschedulable() && mark.get().isOfCordon(node.tainted());
            boolean drained = ownCordon && held.evictions.size() > held.podsLeft;
            Task.Release release = new Task.Release(
                    mark.get().group(),
                    node,
                    rule,
                    drained,
                    BadNodeMark.of(node)
                            .flatMap(bad -> earlyReasons.apply(node.name(), bad).or(() -> afterRepair(node, well))),
                    held.aliveNanos
                            .filter(since -> TaintLimit.isReached(node, grants, now.secondsSince(since), now.wall()))
                            .isPresent());
            if (release.isDue(policy, now.wall()) && held.retry.isDue(now.nanos())) {
                due.add(release);
            }
        }
        count = nodes.size();
        return due;
    }

    /** Returns how many nodes were held at the last review. Safe from any thread. */
    int count() {
        return count;
    }

    /** The mark of a bad node is an entry of its record, which no longer counts once the node has booted again. */
    private static Optional<Reopening> afterRepair(NodeFact node, boolean well) {
        return Optional.of(new Reopening("it has booted again, which counts as a repair", false))
                .filter(_ -> well && node.record().timesLeft() == 0);
    }

    /** Records an attempt at a release, so that another attempt waits for its back-off. */
    void ended(Task.Release task, Moment now) {
        Optional.ofNullable(nodes.get(task.node().name())).ifPresent(held -> held.retry.attempted(now.nanos()));
    }
}
