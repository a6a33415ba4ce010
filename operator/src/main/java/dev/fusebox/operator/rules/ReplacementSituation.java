package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An action that remediation.replace calls for: the removal of a pod, or the taint of the bad node that it leaves. */
public record ReplacementSituation(
        boolean onNode,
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
        return new ReplacementSituation(onNode, epoch, removal, cluster, newSpec, newHistory, newPod, newNode, at);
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

    @Override
    public String why() {
        return removal.ground().about(pod.name());
    }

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
