package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.Moment;
import dev.fusebox.operator.roster.CommandFact;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.Silence;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.Situation;
import dev.fusebox.proto.v1.Detection;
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
    private Map<String, Entry> byUid = new HashMap<>();

    /**
     * One silent pod.
     *
     * @param toldNanos the latest time at which it can have learnt of its deletion; empty if it cannot know
     */
    private record Entry(long confirmedNanos, Optional<Long> toldNanos) {}

    /** Takes all pods of the group, and the evidence about those that are suspects. */
    void update(
            GroupSpec spec,
            List<PodFact> pods,
            Map<PodFact, Evidence> suspects,
            Optional<RepairHistory> history,
            ClusterView cluster) {
        long nowNanos = cluster.now().nanos();
        Map<String, Entry> before = byUid;
        byUid = new HashMap<>();
        for (PodFact pod : pods) {
            Entry known = before.get(pod.uid());
            if (known != null && !showsLife(pod, Optional.ofNullable(suspects.get(pod)), known, cluster)) {
                boolean told = pod.ending() && cluster.lease(pod.node()) == Lease.FRESH;
                byUid.put(pod.uid(), told ? new Entry(known.confirmedNanos(), Optional.of(nowNanos)) : known);
            }
        }
        suspects.forEach((pod, evidence) -> {
            boolean needed = spec.remediation().forceDelete() || pod.owner().restartsItsOwnGroup();
            boolean confirmed = evidence.probes().confirmFailure()
                    || (!evidence.probes().reached() && isConfirmedByPredecessor(spec, pod, history, cluster));
            if (needed && confirmed) {
                byUid.putIfAbsent(
                        pod.uid(), new Entry(nowNanos, pod.ending() ? Optional.of(nowNanos) : Optional.empty()));
            }
        });
    }

    boolean isEmpty() {
        return byUid.isEmpty();
    }

    Silence of(PodFact pod, GroupSpec spec, ClusterView cluster) {
        Entry entry = byUid.get(pod.uid());
        if (entry == null) {
            return Silence.UNCONFIRMED;
        }
        Moment now = cluster.now();
        // A command whose pod knows of its deletion needs no lease, and may save until the kubelet kills it.
        boolean maySave = entry.toldNanos()
                .filter(told -> now.secondsSince(told) < graceSeconds(pod))
                .isPresent();
        boolean mayRun = now.secondsSince(entry.confirmedNanos()) < fenceSeconds(pod, spec, cluster);
        return maySave || mayRun ? Silence.CONFIRMED : Silence.FENCED;
    }

    /** A terminating pod is no suspect while its node's Lease is fresh or unknown, which says nothing about the pod. */
    private static boolean showsLife(PodFact pod, Optional<Evidence> evidence, Entry known, ClusterView cluster) {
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
                                Situation.deadNodeId(spec, pod.node()),
                                cluster.now().wall()))
                        .isPresent();
    }

    /** Without a report, the pod's grace period stands in for its supervisor's grace, or for the application's reaction. */
    private static long fenceSeconds(PodFact pod, GroupSpec spec, ClusterView cluster) {
        Detection detection = spec.detection();
        long timeoutMilliseconds = Math.max(
                detection.getUnresponsiveTimeoutMilliseconds(),
                detection.getTimeoutMilliseconds() + detection.getSuspicionTimeoutMilliseconds());
        return cluster.agents()
                .supervisorReports(pod.uid(), spec.key())
                // A report from before the epoch began has no timeout in its fence time.
                .mapToLong(report ->
                        Math.max(report.getFenceMilliseconds(), timeoutMilliseconds + report.getGraceMilliseconds()))
                .map(SilentPods::seconds)
                .max()
                .orElse(seconds(timeoutMilliseconds) + graceSeconds(pod));
    }

    private static long seconds(long milliseconds) {
        return Math.ceilDiv(milliseconds, 1_000);
    }

    private static long graceSeconds(PodFact pod) {
        return Math.min(
                Integer.MAX_VALUE,
                pod.command().deletion().map(CommandFact.Deletion::graceSeconds).orElse(0L));
    }
}
