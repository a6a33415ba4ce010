package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Everything that one decision rests on. The planner builds it from its caches; the worker replaces what it reads anew. */
public sealed interface Situation permits RepairSituation, ReplacementSituation {
    /** Returns whether the action is on the pod's node. */
    boolean onNode();

    /** Returns the group's epoch when the action was planned. */
    long epoch();

    /** Returns the figures that all groups share. */
    Limits.Cluster cluster();

    /** Returns the group's spec. */
    GroupSpec spec();

    /** Returns the group's repairs; empty if the status has no history yet. */
    Optional<RepairHistory> history();

    /** Returns the pod that the decision is about. */
    PodFact pod();

    /** Returns the pod's node; empty if it is deleted or unknown. */
    Optional<NodeFact> node();

    /** Returns the time of the decision. */
    Instant now();

    /** Returns what the rules have against the action, in the order of their checks. */
    List<Reason> obstacles();

    /** Returns the action that the spec calls for. */
    Action action();

    /** Returns the repair's id. Every step of it, and every attempt by any leader, has the same. */
    String id();

    /** Returns whether the budget has counted the repair, so that this action neither waits for it nor uses it. */
    default boolean isCounted(RepairHistory stored) {
        return stored.hasCounted(id(), now());
    }

    /** Returns what the history must get before the action is carried out. */
    default Optional<RepairHistory.Entry> missingEntry(RepairHistory stored) {
        return Optional.of(new RepairHistory.Entry(id(), action().name(), action().uid(), now()))
                .filter(entry -> !stored.contains(id(), now()));
    }

    /** Returns the evidence for an allowed action, for users. */
    String why();

    /** Returns whether the action is a forced deletion. Only a terminating pod gets one, which respects disruption budgets. */
    boolean isForced();

    /** Returns a copy with the objects that the worker has read. */
    Situation reread(
            GroupSpec newSpec,
            Optional<RepairHistory> newHistory,
            PodFact newPod,
            Optional<NodeFact> newNode,
            Instant at);

    /** Asks the rules, and returns the first reason against the action. */
    default Optional<Reason> blockedBy() {
        boolean withheld = cluster().grants().withholds(spec(), action().kind());
        return obstacles().stream()
                .findFirst()
                .map(reason -> TimingRule.orWarmUp(reason, this))
                .or(() -> withheld ? Optional.of(Reason.RIGHTS_MISSING) : Optional.empty());
    }

    /** Returns whether a failure calls for the action, and no owner has asked Fusebox to do nothing. */
    default boolean isWanted() {
        return policy().mode() == RemediationPolicy.Mode.ENFORCE
                && obstacles().stream().noneMatch(Reason::isOwnersWish);
    }

    /** Returns whether both call for the same action, with the same id and under the same policy. */
    default boolean isSameRepairAs(Situation other) {
        return id().equals(other.id()) && action().equals(other.action()) && policy().equals(other.policy());
    }

    /** Returns {@code spec.remediation}. */
    default RemediationPolicy policy() {
        return spec().remediation();
    }

    /** Returns whether the action removes a lost pod for remediation.replace. */
    default boolean replacesLostPod() {
        return false;
    }

    /** Returns the mark that the action leaves, if it taints a bad node. */
    default Optional<BadNodeMark> badNodeMark() {
        return Optional.empty();
    }
}
