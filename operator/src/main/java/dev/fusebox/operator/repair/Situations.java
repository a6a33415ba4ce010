package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeMark;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.job.recovery.Replacement;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.repair.replica.ReplicaTurns;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Members;
import dev.fusebox.operator.rules.NodeQuota;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.RepairSituation;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lists the actions that one review of a group considers: for each pod, at most one on the pod and one on its node.
 * Each is a {@link Situation}, which bundles the action with all facts that the rules need to allow or forbid it.
 *
 * <p>A failed pod has one source of repairs: the recovery table under {@code remediation.replace}, and otherwise
 * {@code podAction}, which {@link GroupSpec#forType} has then left in the spec. {@code nodeAction} and the fate apply
 * beside either.
 */
final class Situations {
    /** The actions on nodes, by the UID of the pod that is the reason for each. */
    final Map<String, Situation> onNodes = new LinkedHashMap<>();

    /** The actions on pods, by pod UID. */
    final Map<String, Situation> onPods = new LinkedHashMap<>();

    private final RepairPlanner.Group group;
    private final Limits limits;
    private final Optional<RepairHistory> history;
    private final ClusterView cluster;

    Situations(RepairPlanner.Group group, Limits limits, Optional<RepairHistory> history, ClusterView cluster) {

        this.group = group;
        this.limits = limits;
        this.history = history;
        this.cluster = cluster;
    }

    /**
     * Adds what {@code podAction} and {@code nodeAction} call for. When the pod already terminates or has finished, the
     * only action left for it is a forced deletion.
     */
    void addSuspect(PodFact pod, Evidence evidence, Members members) {
        RepairSituation ofNode = situation(true, pod, evidence, members);
        if (needsNodeAction(ofNode)) {
            onNodes.put(pod.uid(), ofNode);
        }
        RepairSituation ofPod = situation(false, pod, evidence, members);
        if ((pod.live() || ofPod.isForced()) && !isLeftToRecovery(ofPod)) {
            onPods.put(pod.uid(), ofPod);
        }
    }

    /**
     * Adds the next action for a replacement that the recovery table has ordered. When the pod is to move to another
     * node, the taint of its node comes first, so that the new pod does not land there. A node that another tool has
     * closed needs none.
     */
    void addReplacement(Replacement order, ReplicaTurns turns) {
        PodFact pod = cluster.facts().pod(order.pod().uid()).orElse(order.pod());
        Removal removal = order.removal();
        Optional<NodeFact> open =
                cluster.facts().node(pod.node()).filter(node -> removal.isMove() && !node.isClosedTo(pod));
        RemovalId id = removal.id();
        if (removal.isMove()) {
            // The round of a move counts how often in a row the node was found bad, and sets how long its taint lasts.
            // When the node is already tainted, the eviction takes the round from the annotation that was written with
            // the taint, so that both actions have the same id.
            int round = open.map(
                            node -> BadNodeMark.nextRound(node, cluster.now().wall()))
                    .or(() -> Optional.ofNullable(cluster.bad().marks().get(pod.node()))
                            .map(mark -> mark.move().round()))
                    .orElse(1);
            id = new RemovalId(id.kind(), id.epoch(), id.rank(), round);
        }
        List<Reason> obstacles = new ArrayList<>(removal.obstacles());
        if (turns.delays(group.spec(), pod, removal, cluster)) {
            obstacles.add(Reason.OTHER_REPLICA_STARTING);
        }
        Situation next = new ReplacementSituation(
                open.isPresent(),
                open.filter(this::fitsQuota).isPresent(),
                group.state().epoch(),
                new Removal(removal.ground(), id, List.copyOf(obstacles)),
                cluster.figures(),
                group.spec(),
                history,
                pod,
                cluster.facts().node(pod.node()),
                cluster.now().wall());
        // When nodeAction or the fate RestartPods calls for an action on the same object, the replacement takes its
        // place.
        (next.onNode() ? onNodes : onPods).put(pod.uid(), next);
    }

    /** A node that is down takes no pods anyway, so only the running ones that Fusebox holds count. */
    private boolean fitsQuota(NodeFact node) {
        String pool = node.standing().pool();
        List<String> holders = cluster.facts().nodes().stream()
                .filter(other ->
                        other.standing().pool().equals(pool) && !cluster.stale().contains(other.name()))
                .flatMap(other -> NodeMark.parse(other.marker()).stream())
                .map(NodeMark::namespace)
                .toList();
        return NodeQuota.of(pool, cluster.facts().nodes()).allows(group.spec().namespace(), holders);
    }

    /**
     * Returns whether the repair is omitted because the recovery table deals with the failure, by a restart or a
     * replacement of its own. Under {@code remediation.replace}, that holds for a pod without a {@code podAction}, and
     * for a node that shows no fault and whose Lease is not stale.
     */
    private static boolean isLeftToRecovery(RepairSituation repair) {
        boolean nodeLooksWell = !repair.evidence().lease().isStale() && !repair.hasNodeFault();
        return repair.policy().replacesPods()
                && (repair.onNode() ? nodeLooksWell : repair.action().kind() == Action.Kind.NONE);
    }

    /**
     * Returns whether an action on the pod's node is considered. When the pod is only restarted because another member
     * failed, its node is not at fault. When Fusebox already holds the node for an earlier repair, it is not cordoned
     * or tainted again. It can still be handed to another tool (RemediationTemplate), because the object that asks that
     * tool for the repair may not exist yet.
     */
    private static boolean needsNodeAction(RepairSituation now) {
        Action.Kind kind = now.action().kind();
        boolean held = now.node().filter(node -> !node.marker().isEmpty()).isPresent();
        return kind != Action.Kind.NONE
                && now.evidence().selfReport() != SelfReport.BURNT
                && (!held || kind == Action.Kind.REMEDIATION_TEMPLATE)
                && !isLeftToRecovery(now);
    }

    private RepairSituation situation(boolean onNode, PodFact pod, Evidence evidence, Members members) {
        return new RepairSituation(
                onNode,
                group.state().epoch(),
                evidence,
                limits,
                group.spec(),
                history,
                pod,
                cluster.facts().node(pod.node()),
                cluster.now().wall(),
                members);
    }
}
