package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.Evidence.SelfReport;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Everything that one decision rests on. The planner builds it from its caches; the worker replaces what it reads anew.
 *
 * @param onNode whether the decision is about nodeAction, or about podAction
 * @param history empty if the status has none yet
 * @param removal present if the decision is about remediation.replace instead
 */
public record Situation(
        boolean onNode,
        long epoch,
        Evidence evidence,
        Limits limits,
        GroupSpec spec,
        Optional<RepairHistory> history,
        PodFact pod,
        Optional<NodeFact> node,
        Instant now,
        Optional<Removal> removal) {
    /** Asks the rules, and returns the first reason against the action. */
    public Optional<Reason> blockedBy() {
        Stream<List<Reason>> guards = removal.map(known -> Stream.of(ReplaceRule.against(this, known)))
                .orElseGet(() ->
                        Stream.of(PermissionRule.against(this), limits.against(policy()), EvidenceRule.against(this)));
        boolean withheld = limits.cluster().grants().withholds(spec, action().kind());
        return Stream.concat(guards, Stream.of(TimingRule.against(this)))
                .flatMap(List::stream)
                .findFirst()
                .map(reason -> TimingRule.orWarmUp(reason, this))
                .or(() -> withheld ? Optional.of(Reason.RIGHTS_MISSING) : Optional.empty());
    }

    /** Returns the action that the spec calls for. */
    public Action action() {
        if (onNode) {
            return new Action(
                    removal.isPresent() ? Action.Kind.TAINT : Action.Kind.onNodes(spec),
                    pod.node(),
                    node.map(NodeFact::uid).orElse(""),
                    pod.node());
        }
        if (isForced()) {
            return new Action(Action.Kind.FORCE_DELETE, pod.name(), pod.uid(), pod.node());
        }
        Action.Kind kind = Action.Kind.valueOf(policy().podAction().name());
        // The agent only ends the containers. A silent kubelet would not start them again.
        boolean inPlace = pod.restartsInPlace()
                && evidence.detachedSeconds().isEmpty()
                && !evidence.lease().isStale()
                && !hasNodeFault()
                && !pod.containers().unhealthyDevice();
        boolean evicts = removal.isPresent() || isFate() || (kind == Action.Kind.RESTART && !inPlace);
        return new Action(evicts ? Action.Kind.EVICT : kind, pod.name(), pod.uid(), pod.node());
    }

    /** Returns the action's id. Every attempt, by any leader, has the same; so have all evictions after one burn. */
    public String id() {
        if (removal.isPresent()) {
            return removal.get().id().text();
        }
        if (clearsDeadNode()) {
            return deadNodeId(spec, pod.node());
        }
        String subject = isFate()
                ? "fate"
                : action() + "/" + (onNode ? 0 : pod.containers().restarts());
        return hash(spec.uid() + "/" + epoch + "/" + subject);
    }

    /** Returns the id that the removals of a group's pods from one dead node share, so that they are one repair. */
    public static String deadNodeId(GroupSpec spec, String node) {
        return hash(spec.uid() + "/dead/" + node);
    }

    private static String hash(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Returns whether both call for the same action, with the same id and under the same policy. */
    public boolean isSameRepairAs(Situation other) {
        return id().equals(other.id()) && action().equals(other.action()) && policy().equals(other.policy());
    }

    /** Returns the evidence for an allowed action, for users. */
    public String why() {
        if (removal.isPresent()) {
            return removal.get().ground().about(pod.name());
        }
        String failure =
                switch (evidence.selfReport()) {
                    case BURNT -> "the fuse burnt, and the fate is RestartPods";
                    case FAILED -> "the agent of " + pod.name() + " reports that its application has failed";
                    case NOTHING, RECOVERED ->
                        restsOnEarlierProbes()
                                ? pod.name() + " has been silent since other nodes confirmed its failure"
                                : evidence.probes().failing() + " of "
                                        + evidence.probes().asked() + " other nodes cannot reach " + pod.name();
                };
        return failure
                + (hasNodeFault() ? ", and its node has one of the nodeConditions" : "")
                + (pod.containers().unhealthyDevice() ? ", and one of its devices is unhealthy" : "")
                + (evidence.lease().isStale() ? ", and its node does not renew its Lease" : "");
    }

    /** Returns {@code spec.remediation}. */
    public RemediationPolicy policy() {
        return spec.remediation();
    }

    /** Returns whether the action is a forced deletion. Only a terminating pod gets one, which respects disruption budgets. */
    public boolean isForced() {
        return pod.ending()
                && (removal.isPresent()
                        ? replacesLostPod()
                        : clearsDeadNode() && policy().forceDelete() && !pod.finished());
    }

    /** Returns whether the action removes a lost pod for remediation.replace. */
    public boolean replacesLostPod() {
        return removal.filter(known -> known.id().kind() == RemovalId.Kind.REPLACE)
                .isPresent();
    }

    /** Returns the mark that the action leaves, if it taints a bad node. */
    public Optional<BadNodeMark> badNodeMark() {
        return removal.filter(known -> onNode)
                .map(move ->
                        new BadNodeMark(spec.key(), move.id(), move.ground().text(), now));
    }

    /** Returns whether the action on the pod has to meet the stricter rules for a dead node. */
    boolean clearsDeadNode() {
        return !onNode
                && isNodeSilent()
                && (policy().forceDelete() || pod.owner().restartsItsOwnGroup());
    }

    /** Returns whether the kubelet does not renew its Lease, and the pod's agent reports nothing about itself. */
    boolean isNodeSilent() {
        return evidence.lease().isStale() && evidence.selfReport() == SelfReport.NOTHING;
    }

    /** Returns whether earlier probes count. Once a pod terminates, its controller may delete all that could probe it. */
    boolean restsOnEarlierProbes() {
        return pod.ending() && evidence.silence() != Evidence.Silence.UNCONFIRMED;
    }

    boolean isFate() {
        return evidence.selfReport() == SelfReport.BURNT;
    }

    /** Returns whether the node has one of the conditions that the spec names. */
    boolean hasNodeFault() {
        return node.filter(policy()::namesFaultOf).isPresent();
    }

    ConditionStatus nodeReady() {
        return node.map(NodeFact::ready).orElse(ConditionStatus.UNKNOWN);
    }

    /** Returns whether Kubernetes or another tool says that the node cannot run the pod. */
    boolean isNodeBroken() {
        return evidence.lease() == Lease.EXPIRED
                || nodeReady() == ConditionStatus.FALSE
                || hasNodeFault()
                || pod.containers().unhealthyDevice();
    }
}
