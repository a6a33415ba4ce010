package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.barrier.Fence.Silence;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.RepairSituation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers since when a quorum has been unable to reach pods of one group. A JobSet or LeaderWorkerSet deletes the
 * survivors as soon as one pod terminates, so no member is left to probe when the fence time has passed. Any sign of
 * life ends the memory. Not thread-safe; time is an argument.
 */
final class SilentPods {
    private Map<String, Silence> byUid = new HashMap<>();

    /** Takes all pods of the group, and the evidence about those that are suspects. */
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
                boolean told = pod.ending() && cluster.lease(pod.node()) == Lease.FRESH;
                byUid.put(pod.uid(), told ? new Silence(known.confirmedNanos(), Optional.of(nowNanos)) : known);
            }
        }
        suspects.forEach((pod, evidence) -> {
            boolean needed = spec.remediation().forceDelete() || pod.owner().restartsItsOwnGroup();
            boolean confirmed = evidence.probes().confirmFailure()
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

    /** A terminating pod is no suspect while its node's Lease is fresh or unknown, which says nothing about the pod. */
    private static boolean showsLife(PodFact pod, Optional<Evidence> evidence, Silence known, ClusterView cluster) {
        return evidence.map(found -> found.probes().reached()).orElse(!pod.ending())
                || cluster.agents()
                        .connection(pod.uid())
                        .filter(stream -> stream.lastMessageNanos() - known.confirmedNanos() > 0)
                        .isPresent();
    }

    /** An earlier leader can have recorded the repair of a dead node only with a quorum. */
    private static boolean isConfirmedByPredecessor(
            GroupSpec spec, PodFact pod, Optional<RepairHistory> history, ClusterView cluster) {
        return pod.ending()
                && cluster.agents().connection(pod.uid()).isEmpty()
                && history.filter(stored -> stored.contains(
                                RepairSituation.deadNodeId(spec, pod.node()),
                                cluster.now().wall()))
                        .isPresent();
    }
}
