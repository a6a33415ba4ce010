package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.epoch.PodReplacements;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.ladder.Facts;
import dev.fusebox.operator.health.ladder.Recovery;
import dev.fusebox.operator.health.ladder.Step;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows the new pod or node that one failure calls for, while the next epoch waits. Not thread-safe. */
final class Climb {
    private final Set<Step> blocked = EnumSet.noneOf(Step.class);
    private final Since due = new Since();

    /** Returns the step of that order if it has been carried out, and otherwise records whether it is blocked. */
    Optional<Step> follow(Optional<Recovery.Order> last, RepairResults results, ClusterFacts cluster, Evaluation now) {
        due.update(last.isPresent(), now.nowNanos());
        last.filter(order -> results.refused().equals(Optional.of(order.removal()))
                        || due.length(now.nowNanos()).toNanos() >= PodReplacements.PATIENCE_NANOS)
                .ifPresent(order -> blocked.add(order.step()));
        return last.filter(order ->
                        cluster.pod(order.pod().uid()).filter(PodFact::live).isEmpty()
                                && (!order.removal().isMove()
                                        || cluster.node(order.pod().node())
                                                .filter(NodeFact::tainted)
                                                .isPresent()))
                .map(Recovery.Order::step);
    }

    Facts.Site site(PodFact pod, RemediationPolicy policy, ClusterFacts cluster, List<PodFact> pods) {
        Optional<NodeFact> node = cluster.node(pod.node());
        return new Facts.Site(
                pod,
                node.filter(policy::namesFaultOf).isPresent(),
                node.filter(own -> !own.takesPods() && hasOtherNode(cluster, pods))
                        .isPresent(),
                Set.copyOf(blocked));
    }

    private static boolean hasOtherNode(ClusterFacts cluster, List<PodFact> pods) {
        Set<String> used = pods.stream().map(PodFact::node).collect(Collectors.toSet());
        return cluster.nodes().stream()
                .anyMatch(node -> node.takesPods() && !node.controlPlane() && !used.contains(node.name()));
    }
}
