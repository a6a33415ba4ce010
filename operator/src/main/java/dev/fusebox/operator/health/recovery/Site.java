package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.NewPodRules.Placement;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import java.util.Optional;

/**
 * A pod of a failed job on its node, as the rules see it that decide whether the pod leaves.
 *
 * @param backsOff whether a pod has lately left this node, found no other, and no node has become free since
 * @param starts the number of epochs (attempts of the job to run) in which the pod's container has run
 */
public record Site(PodFact pod, NodeFact node, boolean backsOff, int starts) {
    static Optional<Site> of(PodFact pod, Observation seen, RecoveryState state) {
        return seen.nodes()
                .named(pod.node())
                .map(node -> new Site(
                        pod,
                        node,
                        node.record().backsOff(seen.wall()) && !state.room().hasGrown(node, seen),
                        state.starts().getOrDefault(pod.uid(), 0)));
    }

    /** Returns whether the workload survives the pod's eviction, and its template allows another node. */
    boolean canLeave() {
        return WorkloadLimits.survivesEvictions(pod, 1) && WorkloadLimits.placement(pod) != Placement.PINNED;
    }

    boolean isClosed() {
        return node.isClosedTo(pod);
    }
}
