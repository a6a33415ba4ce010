package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import java.util.Optional;

/**
 * A pod of a failed job on its node, as the rules see it that decide whether the pod leaves.
 *
 * @param hasListedCondition whether the node has one of the group's {@code nodeConditions}. When all open nodes have
 *     one, that does not count, because a move would gain nothing
 * @param backsOff whether a pod has lately left this node, found no other, and no node has become free since
 * @param wouldLeaveAnyway whether the node is closed, a spare is in sight, and the controller would answer a failure with
 *     new pods for all, so that without Fusebox the job would now leave the node
 * @param starts the number of epochs in which the pod's container has run
 */
public record Site(
        PodFact pod,
        NodeFact node,
        boolean hasListedCondition,
        boolean backsOff,
        boolean wouldLeaveAnyway,
        int starts) {
    static Optional<Site> of(PodFact pod, Observation seen, RecoveryState state) {
        return seen.nodes()
                .named(pod.node())
                .map(node -> new Site(
                        pod,
                        node,
                        hasListedCondition(node, seen),
                        node.record().backsOff(seen.wall()) && !state.room().hasGrown(node, seen),
                        node.isClosedTo(pod)
                                && pod.command().rules().recreatesAllPods()
                                && seen.nodes().hasSpareFor(pod, seen.spec().remediation()),
                        state.starts().getOrDefault(pod.uid(), 0)));
    }

    private static boolean hasListedCondition(NodeFact node, Observation seen) {
        RemediationPolicy policy = seen.spec().remediation();
        return policy.namesFaultOf(node)
                && seen.nodes().all().stream().anyMatch(other -> other.takesPods() && !policy.namesFaultOf(other));
    }

    boolean canLeave() {
        return WorkloadLimits.canLeaveNode(pod);
    }

    boolean isClosed() {
        return node.isClosedTo(pod);
    }
}
