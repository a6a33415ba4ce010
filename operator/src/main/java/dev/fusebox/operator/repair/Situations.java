package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.recovery.Replacement;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Members;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.RepairSituation;
import dev.fusebox.operator.rules.ReplacementSituation;
import dev.fusebox.operator.rules.Situation;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Collects what one review of a group asks the rules about: for each pod, one action on it and one on its node. */
final class Situations {
    /** Both by pod UID. */
    final Map<String, Situation> onNodes = new LinkedHashMap<>();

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

    /** Adds what podAction and nodeAction call for. */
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
     * Adds the next action for a replacement that the recovery table has ordered. When the pod is to move, the taint of
     * its node comes first, so that the new pod does not land there.
     */
    void addReplacement(Replacement order) {
        PodFact pod = cluster.facts().pod(order.pod().uid()).orElse(order.pod());
        Removal removal = order.removal();
        Optional<NodeFact> open = cluster.facts().node(pod.node()).filter(node -> removal.isMove() && !node.tainted());
        RemovalId id = removal.id();
        if (removal.isMove()) {
            int round = open.map(
                            node -> BadNodeMark.nextRound(node, cluster.now().wall()))
                    .or(() -> Optional.ofNullable(cluster.bad().marks().get(pod.node()))
                            .map(mark -> mark.move().round()))
                    .orElse(1);
            id = new RemovalId(id.kind(), id.epoch(), id.rank(), round);
        }
        Situation next = new ReplacementSituation(
                open.isPresent(),
                group.state().epoch(),
                new Removal(removal.ground(), id, removal.obstacles()),
                cluster.figures(),
                group.spec(),
                history,
                pod,
                cluster.facts().node(pod.node()),
                cluster.now().wall());
        // It takes the place of any repair of that object.
        (next.onNode() ? onNodes : onPods).put(pod.uid(), next);
    }

    /** Under remediation.replace, the recovery table deals with a pod that has no podAction, and a node that looks well. */
    private static boolean isLeftToRecovery(RepairSituation repair) {
        boolean nodeLooksWell = !repair.evidence().lease().isStale() && !repair.hasNodeFault();
        return repair.policy().replacesPods()
                && (repair.onNode() ? nodeLooksWell : repair.action().kind() == Action.Kind.NONE);
    }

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
