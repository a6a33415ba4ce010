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
        Instant now) {
    /** Asks the rules, and returns the first reason against the action. */
    public Optional<Reason> blockedBy() {
        return Stream.of(
                        PermissionRule.against(this),
                        limits.against(policy()),
                        EvidenceRule.against(this),
                        TimingRule.against(this))
                .flatMap(List::stream)
                .findFirst();
    }

    /** Returns the action that the spec calls for. */
    public Action action() {
        if (onNode) {
            return new Action(
                    Action.Kind.valueOf(policy().nodeAction().name()),
                    pod.node(),
                    node.map(NodeFact::uid).orElse(""),
                    pod.node());
        }
        Action.Kind kind = Action.Kind.valueOf(policy().podAction().name());
        // The agent only ends the containers. A silent kubelet would not start them again.
        boolean inPlace = pod.restartsInPlace()
                && evidence.detachedSeconds().isEmpty()
                && !evidence.lease().isStale()
                && !hasNodeFault();
        boolean evicts = isFate() || (kind == Action.Kind.RESTART && !inPlace);
        return new Action(evicts ? Action.Kind.EVICT : kind, pod.name(), pod.uid(), pod.node());
    }

    /** Returns the action's id. Every attempt, by any leader, has the same; so have all evictions after one burn. */
    public String id() {
        String subject = isFate()
                ? "fate"
                : action() + "/" + (onNode ? 0 : pod.containers().restarts());
        return UUID.nameUUIDFromBytes((spec.uid() + "/" + epoch + "/" + subject).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    /** Returns the evidence for an allowed action, for users. */
    public String why() {
        String failure =
                switch (evidence.selfReport()) {
                    case BURNT -> "the fuse burnt, and the fate is RestartPods";
                    case FAILED -> "the agent of " + pod.name() + " reports that its application has failed";
                    case NOTHING, RECOVERED ->
                        evidence.probes().failing() + " of " + evidence.probes().asked() + " other nodes cannot reach "
                                + pod.name();
                };
        return failure
                + (hasNodeFault() ? ", and its node has one of the nodeConditions" : "")
                + (evidence.lease().isStale() ? ", and its node does not renew its Lease" : "");
    }

    /** Returns {@code spec.remediation}. */
    public RemediationPolicy policy() {
        return spec.remediation();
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
        return evidence.lease() == Lease.EXPIRED || nodeReady() == ConditionStatus.FALSE || hasNodeFault();
    }
}
