package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.Evidence.Probes;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.proto.v1.Fate;
import java.util.List;

/** The member fails now: by its own report, or by a quorum of nodes and a channel that is independent of them. */
public final class EvidenceRule {
    /** How long a failure must last if only peers confirm it. */
    public static final int STEADY_SECONDS = 30;

    private EvidenceRule() {}

    static List<Reason> against(RepairSituation now) {
        Obstacles found = new Obstacles();
        SelfReport own = now.evidence().selfReport();
        found.add(Reason.FATE_OVER, now.isFate() && now.spec().fate() != Fate.RESTART_PODS);
        found.add(Reason.RECOVERED_SINCE, own == SelfReport.RECOVERED);
        if (own == SelfReport.NOTHING) {
            Probes probes = now.evidence().probes();
            found.add(Reason.ANSWERED_SINCE, probes.reached());
            probes.againstQuorum(now.isNodeDead()).forEach(reason -> found.add(reason, !now.restsOnEarlierProbes()));
        }
        if (now.onNode()) {
            checkNode(now, found);
        } else if (now.clearsDeadNode()) {
            checkDeadNode(now, found);
        } else if (own == SelfReport.NOTHING && !isSeenByKubernetes(now)) {
            checkPeersOnly(now, found);
        }
        return found.all();
    }

    private static void checkDeadNode(RepairSituation now, Obstacles found) {
        found.add(Reason.LEASE_NOT_EXPIRED, now.evidence().lease() != Lease.EXPIRED);
        // Unless a dead node is closed, the scheduler uses it until it is NotReady, which is after the Lease's expiry.
        // A forced deletion waits for NotReady in any case, because it can make a program run twice.
        boolean open = now.node().filter(NodeFact::takesPods).isPresent();
        found.add(Reason.NODE_STILL_READY, now.isForced() ? now.nodeReady() == ConditionStatus.TRUE : open);
        if (now.isForced()) {
            Limits.Cluster cluster = now.cluster();
            found.add(Reason.NODE_HAS_LIVE_MEMBERS, now.evidence().liveNeighbour());
            // The breaker counts live pods, so it closes during a long outage, once Kubernetes has evicted them all.
            found.add(Reason.OTHER_NODES_NOT_FINE, cluster.staleWithPods() > cluster.tenth());
        }
    }

    private static boolean isSeenByKubernetes(RepairSituation now) {
        PodFact pod = now.pod();
        return now.isNodeBroken()
                || pod.ready() == ConditionStatus.FALSE
                || pod.containers().terminated();
    }

    private static void checkNode(RepairSituation now, Obstacles found) {
        Limits.Cluster cluster = now.cluster();
        Lease lease = now.evidence().lease();
        if (now.hasNodeFault() && !lease.isStale()) {
            // A tenant could name a condition that every healthy node has.
            found.add(
                    Reason.NODE_ACTIONS_NOT_ALLOWED,
                    !cluster.grants().allowsOnLiveNodes(now.spec(), now.action().kind()));
            boolean held = !now.node().orElseThrow().marker().isEmpty();
            found.add(Reason.NODE_PACING, !held && cluster.heldAlive() >= cluster.tenth());
            return;
        }
        // A cordon is easily undone, so half a Lease is enough. Fencing needs the whole.
        boolean fences = now.action().kind() == Action.Kind.REMEDIATION_TEMPLATE;
        found.add(Reason.ONLY_ITS_OWN_POD, now.evidence().selfReport() != SelfReport.NOTHING);
        found.add(Reason.CHANNEL_UNKNOWN, lease == Lease.UNKNOWN);
        found.add(Reason.LEASE_FRESH, lease == Lease.FRESH);
        found.add(Reason.LEASE_NOT_EXPIRED, lease == Lease.HALF_EXPIRED && fences);
        found.add(Reason.NODE_HAS_LIVE_MEMBERS, now.evidence().liveNeighbour());
        found.add(Reason.OTHER_NODES_NOT_FINE, cluster.stale() - 1 > cluster.tenth());
    }

    private static void checkPeersOnly(RepairSituation now, Obstacles found) {
        Evidence evidence = now.evidence();
        Probes probes = evidence.probes();
        boolean unknown =
                now.nodeReady() == ConditionStatus.UNKNOWN || now.pod().ready() == ConditionStatus.UNKNOWN;
        boolean justDetached = evidence.detachedSeconds().orElse(0) < STEADY_SECONDS;
        found.add(Reason.CHANNEL_UNKNOWN, unknown || evidence.lease() == Lease.UNKNOWN);
        found.add(Reason.LEASE_NOT_EXPIRED, evidence.lease() == Lease.HALF_EXPIRED);
        found.add(Reason.PARTITION_SUSPECTED, evidence.detachedSeconds().isEmpty());
        found.add(Reason.PEERS_ONLY, !now.policy().actOnPeersOnly());
        found.add(Reason.PEERS_ONLY_NEVER_DELETE, now.action().kind() == Action.Kind.DELETE);
        found.add(Reason.PEERS_TOO_FEW, 4 * probes.failing() < 3 * probes.asked());
        found.add(Reason.PEERS_NOT_STABLE, justDetached || 4 * probes.steady() < 3 * probes.asked());
        found.add(Reason.SERVER_STILL_ANSWERS, servesWithoutItsAgent(now));
    }

    /**
     * Had the pod lost its network, the operator would have found its ports silent, and marked it. A frozen pod also
     * passes a probe that only connects, so such a probe keeps the pod only for a while.
     */
    private static boolean servesWithoutItsAgent(RepairSituation now) {
        PodFact pod = now.pod();
        boolean mayServe = switch (pod.containers().start().readiness()) {
            case ANSWERS -> true;
            case LISTENS -> now.evidence().failedSeconds() < StartRule.SERVING_WAIT_SECONDS;
            case UNPROBED -> false;
        };
        return MarkSituation.isAskedFor(now.spec(), pod)
                && mayServe
                && pod.ready() == ConditionStatus.TRUE
                && pod.mark().isEmpty();
    }
}
