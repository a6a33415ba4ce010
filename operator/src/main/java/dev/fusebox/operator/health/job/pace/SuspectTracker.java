package dev.fusebox.operator.health.job.pace;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.ClusterFacts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the suspects of one job, block by block. Not thread-safe. */
final class SuspectTracker {
    /** The limit of {@code status.pace.suspects}. */
    private static final int MAX_SUSPECTS = 8;

    private static final Comparator<Suspect> LIKELIEST_FIRST = Comparator.comparing(Suspect::isHarmless)
            .thenComparing(Suspect::kind)
            .thenComparing(suspect -> !suspect.isProved());

    private final LinkSuspects links;

    /** The suspects that exist only during a slowdown. */
    private final List<Suspect> others;

    /** By node, in how many blocks it has had a member. The nodes of the first block count as old. */
    private Map<String, Integer> blocksOfNodes = Map.of();

    SuspectTracker(Pace stored) {
        links = new LinkSuspects(stored);
        others = stored.suspects().stream()
                .filter(suspect -> suspect.kind() != Suspect.Kind.DEGRADED_LINK)
                .collect(Collectors.toCollection(ArrayList::new));
    }

    /**
     * What is known at the end of a block.
     *
     * @param wasSlower whether the job was slower before that block
     * @param podOfRank gives the name of the pod that runs a rank
     */
    record BlockEnd(
            PaceHistory history,
            boolean wasSlower,
            LinkComparison links,
            List<PodFact> members,
            IntFunction<Optional<String>> podOfRank,
            ClusterFacts cluster,
            RemediationPolicy policy) {}

    void afterBlock(BlockEnd end) {
        links.afterBlock(end.links, end.history, end.members);
        countBlock(end.members);
        boolean slower = end.history.slowdown().isPresent();
        others.removeIf(suspect -> !slower || suspect.kind() == Suspect.Kind.NODE_CONDITION);
        if (!slower) {
            return;
        }
        if (others.isEmpty()) {
            moreWork(end).or(() -> newNode(end)).ifPresent(others::add);
        }
        others.addAll(conditions(end));
    }

    private void countBlock(List<PodFact> members) {
        int old = PaceHistory.RECENT_BLOCKS + 2;
        int ofNewNode = blocksOfNodes.isEmpty() ? old : 0;
        Map<String, Integer> next = new HashMap<>();
        members.forEach(pod ->
                next.put(pod.node(), Math.min(old, blocksOfNodes.getOrDefault(pod.node(), ofNewNode) + 1)));
        blocksOfNodes = next;
    }

    /** When the rank has lately moved, its extra work may have been on the node that it has left. */
    private Optional<Suspect> moreWork(BlockEnd end) {
        return end.history
                .rankWithMoreWork()
                .flatMap(rank -> end.podOfRank
                        .apply(rank)
                        .flatMap(name -> end.members.stream()
                                .filter(pod -> pod.name().equals(name) && blocksOf(pod) >= PaceHistory.RECENT_BLOCKS)
                                .findFirst())
                        .map(pod -> named(
                                pod,
                                Suspect.Kind.MORE_WORK,
                                "Rank " + rank + " spends more time outside collectives than it used to.")));
    }

    /** A slowdown is found six blocks after its cause, or seven if one of them was by chance not slow. */
    private Optional<Suspect> newNode(BlockEnd end) {
        List<PodFact> joined = end.members.stream()
                .filter(pod ->
                        blocksOf(pod) >= PaceHistory.RECENT_BLOCKS && blocksOf(pod) <= PaceHistory.RECENT_BLOCKS + 1)
                .toList();
        return joined.stream()
                .findFirst()
                .filter(_ -> !end.wasSlower
                        && joined.stream().map(PodFact::node).distinct().count() == 1)
                .map(pod ->
                        named(pod, Suspect.Kind.NEW_NODE, "Its node is the only one that joined when the pace fell."));
    }

    private int blocksOf(PodFact pod) {
        return blocksOfNodes.getOrDefault(pod.node(), 0);
    }

    private static Suspect named(PodFact pod, Suspect.Kind kind, String evidence) {
        return new Suspect(pod.name(), pod.node(), kind, evidence, Optional.empty());
    }

    /** The owner has declared these conditions faults, and a health checker may find one late, so they need no trial. */
    private static List<Suspect> conditions(BlockEnd end) {
        List<Suspect> found = end.members.stream()
                .flatMap(pod -> end.cluster.node(pod.node()).map(NodeFact::conditions).orElse(Set.of()).stream()
                        .filter(end.policy.nodeConditions()::contains)
                        .sorted()
                        .limit(1)
                        .map(condition -> named(
                                        pod,
                                        Suspect.Kind.NODE_CONDITION,
                                        "Its node has the condition " + condition + ".")
                                .judged(true)))
                .toList();
        return found.size() < end.members.size() ? found : List.of();
    }

    /** Records that the owner has accepted the pace. */
    void accept() {
        links.accept();
        others.clear();
    }

    void removeIf(Predicate<Suspect> isGone) {
        links.removeIf(isGone);
        others.removeIf(isGone);
    }

    /** Returns the suspects, the likeliest first. */
    List<Suspect> all() {
        return Stream.concat(links.all(), others.stream())
                .sorted(LIKELIEST_FIRST)
                .limit(MAX_SUSPECTS)
                .toList();
    }
}
