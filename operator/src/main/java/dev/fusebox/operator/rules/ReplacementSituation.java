package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One action by which Fusebox gets a job a new pod under {@code spec.remediation.replace}, with all facts that the
 * rules need to allow or forbid it. The action is the eviction or forced deletion of the old pod. When the pod shall
 * move to another node, a taint of its present node comes first, as a situation of its own.
 *
 * @param onNode whether the action is that taint
 * @param fitsQuota whether the {@link NodeQuota} allows the group's namespace to close that node
 * @param epoch the number of the current epoch when the action was planned
 * @param removal why the pod shall go, and the id under which that is recorded
 * @param cluster the counts of nodes and the administrator's permissions, which all groups share
 * @param history the group's past repairs; empty if {@code status.repairs} has not been written yet
 * @param node the pod's node; empty if it is deleted or unknown
 */
public record ReplacementSituation(
        boolean onNode,
        boolean fitsQuota,
        long epoch,
        Removal removal,
        Limits.Cluster cluster,
        GroupSpec spec,
        Optional<RepairHistory> history,
        PodFact pod,
        Optional<NodeFact> node,
        Instant now)
        implements Situation {
    @Override
    public List<Reason> obstacles() {
        return Stream.concat(ReplaceRule.against(this).stream(), TimingRule.against(this).stream())
                .toList();
    }

    @Override
    public Situation reread(
            GroupSpec newSpec,
            Optional<RepairHistory> newHistory,
            PodFact newPod,
            Optional<NodeFact> newNode,
            Instant at) {
        return new ReplacementSituation(
                onNode, fitsQuota, epoch, removal, cluster, newSpec, newHistory, newPod, newNode, at);
    }

    @Override
    public Action action() {
        return onNode
                ? new Action(
                        Action.Kind.TAINT, pod.node(), node.map(NodeFact::uid).orElse(""), pod.node())
                : new Action(
                        isForced() ? Action.Kind.FORCE_DELETE : Action.Kind.EVICT, pod.name(), pod.uid(), pod.node());
    }

    @Override
    public String id() {
        return removal.id().text();
    }

    /** When nodeAction has just closed the pod's silent node, the replacement does not wait for the budget again. */
    @Override
    public boolean isCounted(RepairHistory stored) {
        return stored.hasCounted(id(), now)
                || (removal.ground() == Removal.Ground.SILENT_NODE
                        && stored.contains(RepairSituation.deadNodeId(spec, pod.node()), now));
    }

    @Override
    public String why() {
        return removal.ground().about(pod.name());
    }

    /**
     * Returns whether the pod is deleted by force. That follows when a lost pod already terminates, because its kubelet
     * may never confirm its end.
     */
    @Override
    public boolean isForced() {
        return pod.ending() && replacesLostPod();
    }

    @Override
    public boolean replacesLostPod() {
        return removal.id().kind() == RemovalId.Kind.REPLACE;
    }

    @Override
    public Optional<BadNodeMark> badNodeMark() {
        return onNode
                ? Optional.of(new BadNodeMark(
                        spec.key(), removal.id(), removal.ground().text(), now))
                : Optional.empty();
    }
}
