package dev.fusebox.operator.health.model;

import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.ReplaceRule;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A snapshot of what the repair planner has decided and done about one group's failed members. The group's status,
 * conditions and events are written from it. An action is one thing done to a pod or a node, such as an eviction.
 *
 * @param policy what the group's {@code spec.remediation} allows
 * @param decisions the newest decisions about each open case
 * @param abandoned UIDs of the pods that get no repair, because of a dry run or because the group has used up its
 *     {@code maxActions}, so that the group need not wait for their replacement
 * @param stalls why the group waits for a person, if it does
 * @param limits the safety limits that have been reached, such as too many unhealthy members. They block every repair
 *     of a failed member, but not the new pods that a job gets under {@code remediation.replace}
 * @param against reasons that block every action, regardless of the member
 * @param done actions that ended, newest first
 * @param actionDue whether the rules allow an action now that is neither done nor known to be refused. The list
 *     {@code decisions} cannot tell, because a changed decision enters it only after a delay
 */
public record RemediationView(
        RemediationPolicy policy,
        List<Decision> decisions,
        Set<String> abandoned,
        Stalls stalls,
        List<Reason> limits,
        List<Reason> against,
        List<Done> done,
        boolean actionDue) {
    /** The view of a group with no decisions and no actions. */
    public static final RemediationView EMPTY = new RemediationView(
            RemediationPolicy.DEFAULT, List.of(), Set.of(), Stalls.NONE, List.of(), List.of(), List.of(), false);

    /**
     * Returns the decisions in the order of their interest to a user: actions on pods, on nodes, and then no action.
     */
    public Stream<Decision> podsFirst() {
        return decisions.stream()
                .sorted(Comparator.comparing((Decision d) -> d.action().kind() == Action.Kind.NONE)
                        .thenComparing(d -> d.action().isOnNode()));
    }

    /** Returns a copy with that policy, and with those stalls added. */
    public RemediationView under(RemediationPolicy newer, Stalls more) {
        Stalls all = stalls.with(more.source(), more::first);
        return new RemediationView(newer, decisions, abandoned, all, limits, against, done, actionDue);
    }

    /** Returns the stall that the status shows. A missing right to repair is one only while a pod's repair waits for it. */
    public Optional<Stall> stall() {
        return stalls.first()
                .filter(_ -> !stalls.source().looksAhead()
                        || decisions.stream()
                                .anyMatch(decision -> !decision.action().isOnNode()
                                        && decision.blockedBy().equals(Optional.of(Reason.RIGHTS_MISSING))));
    }

    /** Returns the stall that will come when a repair is needed. */
    public Optional<Stall> stallAhead() {
        return stalls.first().filter(_ -> stall().isEmpty());
    }

    /** Returns whether an agent older than 0.6.0 keeps the group from all repairs, whatever the policy allows. */
    public boolean hasOldAgents() {
        return stalls.source() == Stalls.Source.OLD_AGENTS;
    }

    /**
     * Returns the reasons that leave the group no action at all. Under {@code remediation.replace} the {@code limits}
     * are not among them, because pods can still be replaced.
     */
    public List<Reason> obstacles() {
        return Stream.concat(ReplaceRule.bindingLimits(policy, limits).stream(), against.stream())
                .toList();
    }

    /**
     * Why a group cannot go on without a person. It sets the condition Stalled.
     *
     * @param message what the user should do. Must not change while the reason stays, because each change costs a
     *     status write
     */
    public record Stall(Kind kind, String message) {
        /** Reasons of the condition Stalled. */
        public enum Kind {
            /** A pod has an agent that is too old. That is one older than 0.6.0. */
            OLD_AGENTS,
            /** A member needs a repair, and spec.remediation.maxActions are spent. */
            BUDGET_EXHAUSTED,

            /** A PodDisruptionBudget refuses the eviction or the restart. */
            PDB_BLOCKED,
            /** A rule has blocked the repair of a failed member for a long time. */
            REPAIR_BLOCKED,
            /** The fuse has burnt, and under spec.reform Manual the next epoch waits for a person. */
            REFORM_MANUAL,
            /** Members do not start, as when their pods fit no node or are not created. */
            MEMBERS_CANNOT_START,
            /** A pod's replacement is delayed, or does not come up. */
            REPLACEMENTS_CANNOT_START,
            /** The command keeps failing without progress. */
            REPEATED_FAILURE,
            /** A job that made progress shows no sign of life after its restart. */
            LIFELESS_RESTART,
            /** The selector matches more pods than a group can have. */
            TOO_MANY_MEMBERS,
            /** The operator refuses some of the group's agents, because it has as many as it can serve. */
            AGENT_LIMIT_REACHED,
            /**
             * Most agents do not reach the operator, or each other, so a pod's silence does not show that it has
             * failed.
             */
            AGENTS_UNREACHABLE,
            /** An RBAC right or a grant of the chart is missing. */
            RIGHTS_MISSING
        }
    }

    /**
     * An action that ended.
     *
     * @param caseUid the UID of the failed pod that it was about
     * @param epoch the number of the epoch in which that pod first failed
     * @param action the action's name
     * @param result how it ended, one CamelCase word
     * @param note whole sentences for the message of the incident, or empty
     */
    public record Done(String caseUid, long epoch, String action, String result, Instant at, String note) {
        /**
         * Returns whether this action belongs to the failure that burnt the epoch {@code burntEpoch}. One faulty pod
         * can end several epochs. So the action belongs to it when its pod first failed in that epoch, or when its pod
         * had failed earlier, caused this failure too, and was acted on afterwards.
         *
         * @param podUids the pods that caused the failure
         */
        public boolean follows(long burntEpoch, List<String> podUids, Instant burntAt) {
            return burntEpoch == epoch || (burntEpoch > epoch && podUids.contains(caseUid) && !at.isBefore(burntAt));
        }
    }
}
