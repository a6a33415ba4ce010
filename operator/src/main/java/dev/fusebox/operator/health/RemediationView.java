package dev.fusebox.operator.health;

import dev.fusebox.operator.health.judgement.Decision;
import dev.fusebox.operator.health.judgement.RuleReason;
import dev.fusebox.operator.roster.RemediationPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is decided and done about one group's failures, as status, conditions and events show it.
 *
 * @param policy what the owner allows
 * @param decisions the newest decisions about each open case
 * @param announced pod UIDs of the cases with decisions that have been stable long enough to be announced
 * @param stall why the group waits for a person, if it does
 * @param against reasons that block every action, regardless of the member
 * @param done actions that ended, newest first
 */
public record RemediationView(
        RemediationPolicy policy,
        List<Decision> decisions,
        Set<String> announced,
        Optional<Stall> stall,
        List<RuleReason> against,
        List<Done> done) {
    /** The view of a group with no decisions and no actions. */
    public static final RemediationView EMPTY =
            new RemediationView(RemediationPolicy.DEFAULT, List.of(), Set.of(), Optional.empty(), List.of(), List.of());

    /**
     * Returns the pods that need a repair but, by an announced decision, will get none: the action is allowed but only
     * a dry run, or the budget is exhausted until a person resets it.
     */
    public Set<String> abandoned() {
        return decisions.stream()
                .filter(d -> announced.contains(d.caseUid()))
                .filter(d -> (d.dryRun() && d.allowed()) || lacksBudget(d))
                .map(Decision::caseUid)
                .collect(Collectors.toSet());
    }

    private static boolean lacksBudget(Decision decision) {
        return decision.blockedBy()
                .filter(rule -> rule.why() == RuleReason.BUDGET_EXHAUSTED)
                .isPresent();
    }

    /** Returns a copy with the given policy, and with {@code waiting} as its stall if it has none. */
    RemediationView under(RemediationPolicy newer, Optional<Stall> waiting) {
        return new RemediationView(newer, decisions, announced, stall.or(() -> waiting), against, done);
    }

    /**
     * Why a group waits.
     *
     * @param message what the user should do. Must not change while the reason stays, because each change costs a
     *     status write
     */
    public record Stall(Kind kind, String message) {
        /** Reasons of the condition Stalled. */
        public enum Kind {
            /** spec.remediation.maxActions are spent. */
            BUDGET_EXHAUSTED,
            /** The pod's owner has used up its budget. */
            LINEAGE_EXHAUSTED,
            /** A PodDisruptionBudget refuses the eviction. */
            PDB_BLOCKED,
            /** The fuse burnt, and spec.reform is Manual. */
            REFORM_MANUAL,
            /** The pods that the group waits for are created only after the group has formed. */
            MEMBERS_CANNOT_START,
            /** The pods that should take the place of failed ones do not come up. */
            REPLACEMENTS_CANNOT_START,
            /** The selector matches more pods than a group can have. */
            TOO_MANY_MEMBERS,
            /** The operator refuses agents of the group, because it has as many as it can serve. */
            AGENT_LIMIT_REACHED,
            /** The operator lacks a right that it needs. */
            RIGHTS_MISSING;

            /**
             * Returns whether this blocks all actions of the group. The other kinds concern one pod or the next epoch.
             */
            public boolean stopsActions() {
                return this == BUDGET_EXHAUSTED || this == RIGHTS_MISSING;
            }
        }
    }

    /**
     * An action that ended.
     *
     * @param caseUid pod UID of the case it was about
     * @param epoch of the case, which is the epoch of its incident
     * @param action its name
     * @param result how it ended, one CamelCase word
     */
    public record Done(String caseUid, long epoch, String action, String result, Instant at) {}
}
