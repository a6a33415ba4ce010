package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.incident.LifelessRestarts;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Evidence;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.operator.rules.Situation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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
    void addRemoval(boolean onNode, PodFact pod, Removal removal) {
        Evidence evidence = found.about(pod, cluster.now().nanos());
        (onNode ? onNodes : onPods).put(pod.uid(), situation(onNode, pod, evidence, Optional.of(removal)));
    }

    /** Adds the evictions that give a job new pods. */
    void addRenewal(LifelessRestarts.Renewal due) {
        RemovalId id = new RemovalId(RemovalId.Kind.RENEW, due.epoch(), RemovalId.ALL_RANKS, 1);
        group.state().selected().stream()
                .filter(pod -> due.uids().contains(pod.uid()))
                .forEach(pod -> addRemoval(false, pod, new Removal(Removal.Ground.LIFELESS_RESTART, id, List.of())));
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
