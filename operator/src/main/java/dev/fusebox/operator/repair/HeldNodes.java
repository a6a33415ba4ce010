package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.NodeMark;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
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
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Watches the nodes that carry Fusebox's mark, and proposes to give them back. The mark outlives group and leader. */
final class HeldNodes {
    /** A drain evicts all pods at once, and asks again every 5 s. */
    private static final int DRAIN_SECONDS = 30;

    private final Map<String, Held> nodes = new HashMap<>();
    private final Map<String, Boolean> ownEvictions = new BoundedMap<>(4_096);

    private static final class Held {
        Optional<Long> wellNanos = Optional.empty();
        Optional<Long> aliveNanos = Optional.empty();
        int relapses;
        Retry retry = new Retry();

        /** When pods were last evicted, by UID, and how many that a drain would evict were left then. */
        final Map<String, Long> evictions = new HashMap<>();

        long spared;
    }

    void onOwnAction(String uid) {
        ownEvictions.put(uid, true);
    }

    /** Records an eviction from a node that carries the mark. */
    void onEviction(PodFact evicted, List<PodFact> onNode, Moment now) {
        Held held = nodes.computeIfAbsent(evicted.node(), name -> new Held());
        held.evictions.values().removeIf(at -> now.secondsSince(at) >= DRAIN_SECONDS);
        held.evictions.put(evicted.uid(), now.nanos());
        held.spared = onNode.stream()
                .filter(pod -> !pod.evicted()
                        && !pod.finished()
                        && !Set.of("DaemonSet", "Node").contains(pod.owner().kind()))
                .count();
    }

    /** Returns the releases that are due. {@code policies} gives that of a group, or the default. */
    List<Job> review(
            ClusterView cluster,
            Grants grants,
            Function<String, RemediationPolicy> policies,
            BiFunction<String, BadNodeMark, Optional<String>> earlyReasons) {
        Moment now = cluster.now();
        nodes.keySet().removeIf(name -> cluster.facts().node(name).isEmpty());
        List<Job> due = new ArrayList<>();
        for (NodeFact node : cluster.facts().nodes()) {
            Optional<NodeMark> mark = NodeMark.parse(node.marker());
            if (mark.isEmpty()) {
                nodes.computeIfPresent(node.name(), (name, held) -> released(held, now));
                continue;
            }
            RemediationPolicy policy = policies.apply(mark.get().group());
            Held held = nodes.computeIfAbsent(node.name(), name -> new Held());
            boolean alive = cluster.lease(node.name()) == Lease.FRESH && node.ready() == ConditionStatus.TRUE;
            held.aliveNanos = alive ? Optional.of(held.aliveNanos.orElse(now.nanos())) : Optional.empty();
            boolean well = alive && ReleaseRule.isWell(node, policy);
            held.relapses += held.wellNanos.isPresent() && !well ? 1 : 0;
            held.wellNanos = well ? Optional.of(held.wellNanos.orElse(now.nanos())) : Optional.empty();
            ReleaseRule rule =
                    new ReleaseRule(held.wellNanos.map(now::secondsSince).orElse(-1L), held.relapses);
            // Kubernetes does not record who evicts. A drain differs from a descheduler in taking most pods at once.
            held.evictions.keySet().removeIf(ownEvictions::containsKey);
            boolean ownCordon = node.unschedulable() && mark.get().isOfCordon(node.tainted());
            boolean drained = ownCordon && held.evictions.size() > held.spared;
            Job.Release release = new Job.Release(
                    mark.get().group(),
                    node,
                    rule,
                    drained,
                    BadNodeMark.of(node).flatMap(bad -> earlyReasons.apply(node.name(), bad)),
                    held.aliveNanos
                            .filter(since -> TaintLimit.isReached(node, grants, now.secondsSince(since), now.wall()))
                            .isPresent());
            if (release.isDue(policy, now.wall()) && held.retry.isDue(now.nanos())) {
                due.add(release);
            }
        }
        return due;
    }

    /** Keeps the relapses of a node without a mark for a day. */
    private static @Nullable Held released(Held held, Moment now) {
        held.evictions.clear();
        held.aliveNanos = Optional.empty();
        held.retry = new Retry();
        return held.wellNanos
                        .filter(at -> now.secondsSince(at) < TimeUnit.DAYS.toSeconds(1))
                        .isPresent()
                ? held
                : null;
    }

    void ended(Job.Release job, Moment now) {
        Optional.ofNullable(nodes.get(job.node().name())).ifPresent(held -> held.retry.attempted(now.nanos()));
    }
}
