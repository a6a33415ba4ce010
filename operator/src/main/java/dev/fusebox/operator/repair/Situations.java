package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.ladder.Recovery;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.Situation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Collects what one review of a group asks the rules about: for each pod, one action on it and one on its node. */
final class Situations {
    /** Both by pod UID. */
    final Map<String, Situation> onNodes = new LinkedHashMap<>();

    final Map<String, Situation> onPods = new LinkedHashMap<>();

    private final RepairPlanner.Group group;
    private final GroupEvidence found;
    private final Limits limits;
    private final Optional<RepairHistory> history;
    private final ClusterView cluster;

    Situations(
            RepairPlanner.Group group,
            GroupEvidence found,
            Limits limits,
            Optional<RepairHistory> history,
            ClusterView cluster) {
        this.group = group;
        this.found = found;
        this.limits = limits;
        this.history = history;
        this.cluster = cluster;
    }

    /** Adds what podAction and nodeAction call for. */
    void addSuspect(PodFact pod, Evidence evidence) {
        Situation ofNode = situation(true, pod, evidence, Optional.empty());
        if (needsNodeAction(ofNode)) {
            onNodes.put(pod.uid(), ofNode);
        }
        Situation ofPod = situation(false, pod, evidence, Optional.empty());
        boolean onlyReplaces = group.replaces() && ofPod.action().kind() == Action.Kind.NONE;
        if ((pod.live() || ofPod.isForced()) && !onlyReplaces) {
            onPods.put(pod.uid(), ofPod);
        }
    }

    /** Adds what remediation.replace calls for, in the place of any other action on that object. */
    private void addRemoval(boolean onNode, PodFact pod, Removal removal) {
        Evidence evidence = found.about(pod, cluster.now().nanos());
        (onNode ? onNodes : onPods).put(pod.uid(), situation(onNode, pod, evidence, Optional.of(removal)));
    }

    /** Adds the next action for one of the ladder's orders. A move's node comes first, so that no new pod lands there. */
    void addOrder(Recovery.Order order, List<Reason> doubts) {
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
        addRemoval(
                open.isPresent(),
                pod,
                new Removal(
                        removal.ground(),
                        id,
                        Stream.concat(removal.doubts().stream(), doubts.stream())
                                .toList()));
    }

    private boolean needsNodeAction(Situation now) {
        Action.Kind kind = now.action().kind();
        boolean held = now.node().filter(node -> !node.marker().isEmpty()).isPresent();
        boolean looksWell = !now.evidence().lease().isStale()
                && now.node().filter(now.policy()::namesFaultOf).isEmpty();
        return kind != Action.Kind.NONE
                && now.evidence().selfReport() != SelfReport.BURNT
                && (!held || kind == Action.Kind.REMEDIATION_TEMPLATE)
                && !(group.replaces() && looksWell);
    }

    private Situation situation(boolean onNode, PodFact pod, Evidence evidence, Optional<Removal> removal) {
        return new Situation(
                onNode,
                group.state().epoch(),
                evidence,
                limits,
                group.spec(),
                history,
                pod,
                cluster.facts().node(pod.node()),
                cluster.now().wall(),
                removal);
    }
}
