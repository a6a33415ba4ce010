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
 * @param decisions the newest about each open case
 * @param announced pod UIDs of cases whose decisions have stood so long that people are told of them
 * @param stall why the group waits for a person, if it does
 * @param against what forbids every action, whoever fails
 * @param done actions that ended, newest first
 */
public record RemediationView(
        RemediationPolicy policy,
        List<Decision> decisions,
        Set<String> announced,
        Optional<Stall> stall,
        List<RuleReason> against,
        List<Done> done) {
    /** Of a group in which nothing is decided and nothing was done. */
    public static final RemediationView EMPTY =
            new RemediationView(RemediationPolicy.DEFAULT, List.of(), Set.of(), Optional.empty(), List.of(), List.of());

    /**
     * Pods about which nothing more will be done, though their cases call for it, as people were told: where actions are only tried and this
     * one would have been allowed, and where the budget is spent, which a person must fill up.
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

    /** The same under that policy, of a group that may wait for a person anyway. */
    RemediationView under(RemediationPolicy newer, Optional<Stall> waiting) {
        return new RemediationView(newer, decisions, announced, stall.or(() -> waiting), against, done);
    }

    /**
     * Why a group waits.
     *
     * @param message for people: what to do. It must stay the same while the reason does, for each change is written
     */
    public record Stall(Kind kind, String message) {
        /** Reasons of the condition Stalled. */
        public enum Kind {
            /** spec.remediation.maxActions are spent. */
            BUDGET_EXHAUSTED,
            /** The pod's owner has seen too many actions. */
            LINEAGE_EXHAUSTED,
            /** A PodDisruptionBudget refuses the eviction. */
            PDB_BLOCKED,
            /** The fuse burnt, and spec.reform is Manual. */
            REFORM_MANUAL,
            /** The pods that a group waits for are made only when it is there. */
            MEMBERS_CANNOT_START,
            /** The pods that should take the place of failed ones do not come up. */
            REPLACEMENTS_CANNOT_START,
            /** The API server does not allow the operator what it needs. */
            RIGHTS_MISSING;

            /** Whether it stands against every action of the group; the others are about one pod, or about the next epoch. */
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
