package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.allows;
import static dev.fusebox.operator.status.Groups.blocks;
import static dev.fusebox.operator.status.Groups.burnt;
import static dev.fusebox.operator.status.Groups.condition;
import static dev.fusebox.operator.status.Groups.first;
import static dev.fusebox.operator.status.Groups.policy;
import static dev.fusebox.operator.status.Groups.stalled;
import static dev.fusebox.operator.status.Groups.state;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.RemediationView.Stall.Kind;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Startup;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RemediationConditionsTest {
    private static Condition allowed(RemediationView view) {
        return condition(first(burnt(view)), "RemediationAllowed");
    }

    private static void says(Condition condition, String status, String reason) {
        assertThat(condition.getStatus() + " " + condition.getReason()).isEqualTo(status + " " + reason);
    }

    private static RemediationView view(RemediationPolicy policy, Reason... against) {
        return new RemediationView(
                policy, List.of(), Set.of(), Stalls.NONE, List.of(), List.of(against), List.of(), false);
    }

    @Test
    void remediationAllowedNamesTheMissingGrantOfTheProfileUnattended() {
        Condition withheld = allowed(view(new TestingPolicy(Mode.OBSERVE)
                .unattended(Unattended.NOT_GRANTED)
                .policy()));
        says(withheld, "False", "UnattendedNotApplied");
        assertThat(withheld.getMessage()).contains("unattended.namespaces");
    }

    @Test
    void remediationAllowedBlamesTheNetworkOnlyIfTheSilentAgentsPodHasStarted() {
        RemediationView tooFew = view(policy(Mode.ENFORCE), Reason.TOO_FEW_AGENTS);
        Map<String, Startup> starting = Map.of("b", new Startup(Startup.Phase.PROTECTED, false));
        says(condition(first(Groups.withSilentAgent(starting, tooFew)), "RemediationAllowed"), "True", "Allowed");
        says(condition(first(Groups.withSilentAgent(Map.of(), tooFew)), "RemediationAllowed"), "False", "TooFewAgents");
    }

    @Test
    void remediationAllowedReportsObserveModeBeforeAnyOtherReason() {
        says(allowed(Groups.view(Mode.OBSERVE, blocks("a", "NoQuorum"))), "False", "ModeObserve");
    }

    @Test
    void remediationAllowedIsFalseAndNamesThePauseRequestsWhilePaused() {
        Condition paused = allowed(view(policy(Mode.ENFORCE, "upgrade", "audit")));
        says(paused, "False", "Paused");
        assertThat(paused.getMessage())
                .isEqualTo("Repairs are paused (upgrade, audit). To allow them again, run kubectl fusebox resume.");
    }

    @Test
    void remediationAllowedIsTrueInEnforceModeWhenNoRuleBlocks() {
        says(allowed(Groups.view(Mode.ENFORCE)), "True", "Allowed");
        says(allowed(Groups.view(Mode.ENFORCE, allows("a"))), "True", "Allowed");
    }

    @Test
    void remediationAllowedIsFalseInDryRunAndNamesARuleThatWouldBlock() {
        says(allowed(Groups.view(Mode.DRY_RUN, allows("a"))), "False", "ModeDryRun");
        says(allowed(Groups.view(Mode.DRY_RUN, blocks("a", "NoQuorum"))), "False", "NoQuorum");
    }

    @Test
    void blockedRepairMessageNamesThePodAndWhatToDo() {
        assertThat(allowed(Groups.view(Mode.ENFORCE, blocks("a", "NoQuorum"))).getMessage())
                .startsWith("The repair for pod-a is blocked: two other nodes")
                .endsWith("so Fusebox waits for that.");
    }

    @Test
    void remediationAllowedIsTrueIfAtLeastOneFailedMemberMayBeRepaired() {
        says(allowed(Groups.view(Mode.ENFORCE, blocks("a", "NoQuorum"), allows("b"))), "True", "Allowed");
    }

    @Test
    void remediationAllowedStaysTrueForAFailureWithNoConfiguredAction() {
        Decision nothing = blocks("a", Action.Kind.NONE, "NoActionConfigured");
        says(allowed(Groups.view(Mode.ENFORCE, nothing)), "True", "Allowed");
    }

    @Test
    void stormSetsStormActiveAndMakesRemediationAllowedFalse() {
        FailureGroupStatus storm = first(burnt(inStorm(policy(Mode.ENFORCE))));
        says(condition(storm, "StormActive"), "True", "ManyFailures");
        says(condition(storm, "RemediationAllowed"), "False", "StormActive");
        says(condition(first(burnt(Groups.view(Mode.ENFORCE))), "StormActive"), "False", "NoStorm");
    }

    @ParameterizedTest
    @EnumSource(names = {"BREAKER_OPEN", "LEDGER_UNKNOWN"})
    void remediationAllowedShowsAGroupWideBlockBeforeAnyMemberFails(Reason against) {
        GroupState whole = state(1, Fuse.INTACT, List.of(A, B), List.of(), view(policy(Mode.ENFORCE), against));
        says(condition(first(whole), "RemediationAllowed"), "False", against.text());
    }

    @ParameterizedTest
    @CsvSource({
        "BUDGET_EXHAUSTED,BudgetExhausted",
        "PDB_BLOCKED,PDBBlocked",
        "REFORM_MANUAL,ReformManual",
        "MEMBERS_CANNOT_START,MembersCannotStart",
        "REPLACEMENTS_CANNOT_START,ReplacementsCannotStart",
        "RIGHTS_MISSING,RightsMissing"
    })
    void groupThatNeedsManualActionIsStalledAndNotReconciling(Kind kind, String reason) {
        FailureGroupStatus status = first(burnt(stalled(kind, "set fusebox.dev/resume")));
        says(condition(status, "Stalled"), "True", reason);
        assertThat(condition(status, "Stalled").getMessage()).isEqualTo("set fusebox.dev/resume");
        says(condition(status, "Reconciling"), "False", reason);
        says(condition(status, "RemediationAllowed"), "True", "Allowed");
    }

    @ParameterizedTest
    @EnumSource(names = {"BUDGET_EXHAUSTED", "RIGHTS_MISSING"})
    void stallThatBlocksEveryActionGivesRemediationAllowedItsReasonAndMessage(Reason against) {
        var stall = new RemediationView.Stall(Kind.valueOf(against.name()), "what to do");
        Condition allowed = allowed(view(policy(Mode.ENFORCE), against)
                .under(policy(Mode.ENFORCE), Stalls.NONE.with(Stalls.Source.BLOCKED_ACTION, () -> Optional.of(stall))));
        says(allowed, "False", against.text());
        assertThat(allowed.getMessage()).isEqualTo("what to do");
    }

    @Test
    void remediationAllowedIsTrueWhileAnActionIsDueWhateverBlocksOthers() {
        RemediationView due = new RemediationView(
                policy(Mode.ENFORCE),
                List.of(blocks("a", "WithinPatience")),
                Set.of(),
                Stalls.NONE,
                List.of(),
                List.of(Reason.BUDGET_EXHAUSTED),
                List.of(),
                true);
        says(allowed(due), "True", "Allowed");
    }

    @Test
    void stalledGroupIsNotReconcilingInAnyFuseState() {
        for (Fuse fuse : Fuse.values()) {
            FailureGroupStatus status = first(
                    state(1, fuse, List.of(A, B), List.of(), stalled(Kind.PDB_BLOCKED, "the budget allows none")));
            assertThat(condition(status, "Reconciling").getStatus()).isEqualTo("False");
        }
    }

    @Test
    void longConditionMessageIsTruncatedTo1024Characters() {
        Condition stalled = condition(first(burnt(stalled(Kind.PDB_BLOCKED, "x".repeat(2_000)))), "Stalled");
        assertThat(stalled.getMessage()).hasSize(1_024).endsWith("...");
    }

    @Test
    void stormIsNoObstacleForAGroupThatReplacesPods() {
        FailureGroupStatus storm =
                first(burnt(inStorm(new TestingPolicy(Mode.ENFORCE).replace().policy())));
        assertThat(condition(storm, "StormActive").getMessage()).endsWith("Lost pods are replaced all the same.");
        says(condition(storm, "RemediationAllowed"), "True", "Allowed");
    }

    private static RemediationView inStorm(RemediationPolicy policy) {
        return new RemediationView(
                policy, List.of(), Set.of(), Stalls.NONE, List.of(Reason.STORM_ACTIVE), List.of(), List.of(), false);
    }
}
