package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.job.barrier.Fence.Silence;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.RepairSituation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers which pods of one group are confirmed to be unreachable, and since when, so that a pod on a dead node can
 * still be removed after its peers are gone.
 *
 * <p>A repair normally needs fresh peer probes: enough members on other nodes must have just failed to reach the pod.
 * But a forced deletion also waits for the fence time, after which the pod's command must have been killed by its
 * supervisor. A JobSet or LeaderWorkerSet deletes the surviving pods as soon as one pod terminates, so by then no
 * member is left to probe. The earlier confirmation counts instead, until the pod shows any sign of life. Not
 * thread-safe; time is an argument.
 */
final class SilentPods {
    private Map<String, Silence> byUid = new HashMap<>();

    /**
     * Forgets the pods that are gone or show life, and adds those whose failure has just been confirmed.
     *
     * @param pods all pods of the group, terminating ones too
     * @param suspects the evidence about the pods that may need a repair
     * @param history the group's past repairs, from its status
     */
    void update(
            RepairPlanner.Group group,
            List<PodFact> pods,
            Map<PodFact, Evidence> suspects,
            Optional<RepairHistory> history,
            ClusterView cluster) {
        GroupSpec spec = group.spec();
        long nowNanos = cluster.now().nanos();
        Map<String, Silence> before = byUid;
        byUid = new HashMap<>();
        for (PodFact pod : pods) {
            Silence known = before.get(pod.uid());
            if (known != null && !showsLife(pod, Optional.ofNullable(suspects.get(pod)), known, cluster)) {
                // While a terminating pod's node renews its Lease, the kubelet may tell the pod of its deletion, and
                // the command may then use its grace period to save. The latest such time is kept, because the fence
                // time must cover that save.
                boolean told = pod.ending() && cluster.lease(pod.node()) == Lease.FRESH;
                byUid.put(pod.uid(), told ? new Silence(known.confirmedNanos(), Optional.of(nowNanos)) : known);
            }
        }
        suspects.forEach((pod, evidence) -> {
            // The confirmation is kept only where Fusebox clears a dead node of its pods: under forceDelete, and for a
            // JobSet or LeaderWorkerSet, which restarts its pods by itself but does not notice a dead node.
            boolean needed = spec.remediation().forceDelete() || pod.owner().restartsItsOwnGroup();
            boolean confirmed = evidence.probes().confirmFailureOnDeadNode()
                    || (!evidence.probes().reached() && isConfirmedByPredecessor(spec, pod, history, cluster));
            if (needed && confirmed) {
                byUid.putIfAbsent(
                        pod.uid(), new Silence(nowNanos, pod.ending() ? Optional.of(nowNanos) : Optional.empty()));
            }
        });
    }

    boolean isEmpty() {
        return byUid.isEmpty();
    }

    /** Returns whether the pod's silence is confirmed, and whether its command must have ended by now. */
    Evidence.Silence of(PodFact pod, RepairPlanner.Group group, ClusterView cluster) {
        Silence silence = byUid.get(pod.uid());
        if (silence == null) {
            return Evidence.Silence.UNCONFIRMED;
        }
        boolean ended = isOnDeadNode(pod, group.spec(), cluster)
                && cluster.now().nanos() >= group.fence().onDeadNodeUntilNanos(pod, silence);
        return ended ? Evidence.Silence.FENCED : Evidence.Silence.CONFIRMED;
    }

    private static boolean isOnDeadNode(PodFact pod, GroupSpec spec, ClusterView cluster) {
        return spec.remediation().forceDelete() && cluster.stale().contains(pod.node());
    }

    /**
     * Returns whether a peer reaches the pod, its agent has sent a message since the confirmation, or it is no longer a
     * suspect. The last does not apply to a terminating pod: that stops being a suspect whenever its node's Lease is
     * fresh or unknown, which says nothing about the pod itself.
     */
    private static boolean showsLife(PodFact pod, Optional<Evidence> evidence, Silence known, ClusterView cluster) {
        return evidence.map(found -> found.probes().reached()).orElse(!pod.ending())
                || cluster.agents()
                        .connection(pod.uid())
                        .filter(stream -> stream.lastMessageNanos() - known.confirmedNanos() > 0)
                        .isPresent();
    }

    /**
     * Returns whether an earlier leader of the operator has confirmed the failure. When the status records a recent
     * repair for the pod's dead node, that leader must have had enough failed probes, which a new leader may be unable
     * to repeat.
     */
    private static boolean isConfirmedByPredecessor(
            GroupSpec spec, PodFact pod, Optional<RepairHistory> history, ClusterView cluster) {
        return pod.ending()
                && cluster.agents().connection(pod.uid()).isEmpty()
                && history.filter(stored -> stored.containsStepOf(
                                RepairSituation.deadNodeId(spec, pod.node()),
                                cluster.now().wall()))
                        .isPresent();
    }
}
