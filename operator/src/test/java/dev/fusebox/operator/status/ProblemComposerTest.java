package dev.fusebox.operator.status;

import static dev.fusebox.operator.status.Groups.A;
import static dev.fusebox.operator.status.Groups.B;
import static dev.fusebox.operator.status.Groups.first;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.ProblemStatus;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.facts.Unattended;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.health.model.Protection.BlockedRepair;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemComposerTest {
    private static final GroupState HEALTHY = intact(A, B);

    private static GroupState intact(PodFact... pods) {
        return Groups.state(1, Fuse.INTACT, List.of(pods), List.of(), RemediationView.EMPTY);
    }

    private static GroupState under(RemediationView view) {
        return Groups.state(1, Fuse.INTACT, List.of(A, B), List.of(), view);
    }

    private static PodFact diagnosed(PodFact pod, Kind kind) {
        return pod.withDiagnosis(kind, Optional.of("the cause; the remedy"));
    }

    private static List<String> problems(GroupState state) {
        return ProblemComposer.problems(state, List.of()).stream()
                .map(problem -> problem.severity + " " + problem.reason)
                .toList();
    }

    @Test
    void healthyGroupHasProtectionAndNoProblems() {
        assertThat(first(HEALTHY).problems).isNull();
        assertThat(first(HEALTHY).protection.faults)
                .extracting(fault -> fault.fault)
                .containsExactly("Crash", "Hang", "FrozenPod", "LostNode", "BadNode", "Drain");
    }

    @Test
    void burntGroupIsAnErrorThatNamesTheCause() {
        GroupState burnt = Groups.burnt(RemediationView.EMPTY);
        assertThat(problems(burnt)).containsExactly("Error Burnt");
        assertThat(first(burnt).problems.getFirst().message).contains("pod-a", "Waiting for");
    }

    @Test
    void groupThatFormsOrHasNoPodsIsOnlyAWarning() {
        assertThat(problems(Groups.state(1, Fuse.FORMING, List.of(A, B), List.of(), RemediationView.EMPTY)))
                .containsExactly("Warning Forming");
        assertThat(problems(Groups.state(0, Fuse.NONE, List.of(), List.of(), RemediationView.EMPTY)))
                .containsExactly("Warning NoPodsSelected");
    }

    @Test
    void podWithoutAnAgentGoesBeforeTheWaitThatItCauses() {
        assertThat(problems(intact(A, Groups.pod("b", false))))
                .containsExactly("Error AgentMissing", "Error MembersMissing");
    }

    @Test
    void failedMemberIsAnErrorAlthoughEnoughAreLeft() {
        List<PodFact> four = List.of(A, B, Groups.pod("c", true), Groups.pod("d", true));
        GroupState state =
                Groups.wanting(3, Groups.state(1, Fuse.INTACT, four, List.of(Groups.CASE), RemediationView.EMPTY));
        assertThat(problems(state)).containsExactly("Error Incomplete");
    }

    @ParameterizedTest
    @CsvSource({
        "MEMBER_HANGS, 5000, Error MemberHangs",
        "NO_MEMBER_NAMED, 5000, Error NoMemberNamed",
        "NO_MEMBER_NAMED, 0, Warning NoMemberNamed"
    })
    void reportedHangIsAnErrorWithOrWithoutAName(ProgressReport.State state, long millis, String expected) {
        assertThat(problems(HEALTHY.with(ProgressReport.newBuilder()
                        .setState(state)
                        .setHangMilliseconds(millis)
                        .build())))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"BLIND, Warning HangsNotRestarted", "ALIVE, Warning RestartHeldBack"})
    void hindranceOfARestartIsAWarningInTheAgentsWords(ProgressReport.Hindrance hindrance, String expected) {
        GroupState state = HEALTHY.with(ProgressReport.newBuilder()
                .setHindrance(hindrance)
                .setHindranceText("Why.")
                .build());

        assertThat(problems(state)).containsExactly(expected);
        assertThat(first(state).problems.getFirst().message).isEqualTo("Why.");
    }

    @Test
    void stallAndStormRepeatTheirConditions() {
        GroupState stalled = under(Groups.stalled(RemediationView.Stall.Kind.RIGHTS_MISSING, "Grant it."));
        ProblemStatus problem = first(stalled).problems.getFirst();
        assertThat(List.of(problem.severity, problem.reason, problem.condition, problem.message))
                .containsExactly("Error", "RightsMissing", "Stalled", "Grant it.");

        RemediationView storm = new RemediationView(
                RemediationPolicy.DEFAULT,
                List.of(),
                Set.of(),
                Stalls.NONE,
                List.of(Reason.STORM_ACTIVE),
                List.of(),
                List.of(),
                false);
        assertThat(problems(under(storm))).containsExactly("Warning ManyFailures");
    }

    @Test
    void failedContainerWithDevicesMakesAnIntactGroupUnreadyAndGoesBeforeTheGap() {
        GroupState state = intact(A, diagnosed(diagnosed(B, Kind.DEVICES_NOT_WRAPPED), Kind.DEVICE_CONTAINER_FAILED));
        assertThat(problems(state)).containsExactly("Error DeviceContainerFailed", "Error DeviceContainerNotWrapped");
        assertThat(Groups.condition(first(state), "Ready").getStatus()).isEqualTo("False");
        assertThat(Groups.condition(first(state), "Ready").getMessage()).contains("pod-b");
    }

    @ParameterizedTest
    @CsvSource({
        "NOT_WRAPPED, Error CommandNotWrapped",
        "DEVICES_NOT_WRAPPED, Error DeviceContainerNotWrapped",
        "NO_READINESS_PROBE, Error ReadinessNotApplied",
        "DEVICES_NOT_WATCHED, Warning DeviceContainerNotWatched",
        "WRAPPED_BY_GUESS, Warning ContainerGuessed",
        "LIVENESS_PROBE, Warning LivenessProbe",
        "LOWER_QOS_CLASS, Warning LowerQosClass"
    })
    void diagnosisOfManyPodsIsOneProblemWithARemedyAndWithoutTheirNames(Kind kind, String expected) {
        GroupState state = intact(diagnosed(A, kind), diagnosed(B, kind));
        assertThat(problems(state)).containsExactly(expected);
        assertThat(first(state).problems.getFirst().message)
                .endsWith("he cause.")
                .doesNotContain("pod-a");
        assertThat(first(state).problems.getFirst().remedy).isEqualTo("The remedy.");
    }

    @Test
    void countedRestartsMatterOnlyIfPodsAreRestartedInPlace() {
        List<PodFact> pods = List.of(A, diagnosed(B, Kind.COUNTED_RESTARTS));
        assertThat(problems(Groups.state(1, Fuse.INTACT, pods, List.of(), Groups.view(Mode.OBSERVE))))
                .isEmpty();
        assertThat(problems(Groups.state(1, Fuse.INTACT, pods, List.of(), Groups.view(Mode.ENFORCE))))
                .containsExactly("Warning RestartsCounted");
    }

    @Test
    void commandThatHasSteppedAsideIsAnError() {
        assertThat(problems(intact(A, B.with(B.command().steppedAside())))).containsExactly("Error SteppedAside");
    }

    @Test
    void withheldProfileIsAnErrorAndTrainingIsInForce() {
        RemediationPolicy policy = new TestingPolicy(Mode.OBSERVE)
                .unattended(Unattended.NOT_GRANTED)
                .paused("upgrade")
                .policy();
        GroupState state = under(RemediationView.EMPTY.under(policy, Stalls.NONE));
        assertThat(problems(state)).containsExactly("Error UnattendedNotApplied", "Warning Paused");
        assertThat(StatusComposer.compose(state, "unattended", Optional.empty(), Groups.EARLY).protection.profile)
                .isEqualTo("training");
    }

    @Test
    void gapsOfTheWorkloadAndWeaknessesAreSortedBySeverity() {
        List<WorkloadGap> gaps = Stream.of(WorkloadGap.Kind.values())
                .map(kind -> new WorkloadGap(kind, "Why."))
                .toList();
        Protection protection = new Protection(
                List.of(), List.of(), List.of(), List.of(), gaps, Set.of(Protection.Weakness.values()), false, "");
        assertThat(problems(HEALTHY.with(protection)))
                .containsExactly(
                        "Error EndsAtReplacement",
                        "Error PodsNotReplaceable",
                        "Error PodsNotReplaceable",
                        "Error PodsNotReplaceable",
                        "Error ReadinessNotApplied",
                        "Error PodsNotReplaceable",
                        "Error PodsNotReplaceable",
                        "Warning EndsAtReplacement",
                        "Warning PodsNotReplaceable",
                        "Warning PartlyWrapped",
                        "Warning NoRestartRule");
    }

    private static GroupState blocking(GroupState state, BlockedRepair... repairs) {
        return state.with(
                new Protection(List.of(), List.of(), List.of(), List.of(repairs), List.of(), Set.of(), false, ""));
    }

    @Test
    void settingsThatOneRuleBlocksAreOneProblemWithItsMessage() {
        GroupState state = blocking(
                HEALTHY,
                new BlockedRepair("nodeAction Cordon", Reason.MODE_OBSERVE),
                new BlockedRepair("podAction Evict", Reason.MODE_OBSERVE));
        assertThat(problems(state)).containsExactly("Error RepairNotApplied");
        assertThat(first(state).problems.getFirst().message)
                .contains("nodeAction Cordon and podAction Evict", Reason.MODE_OBSERVE.message());
    }

    @Test
    void repairThatThePlacementOfPodsBlocksIsOnlyAWarning() {
        assertThat(problems(blocking(HEALTHY, new BlockedRepair("nodeAction Cordon", Reason.NO_QUORUM))))
                .containsExactly("Warning RepairNotApplied");
    }

    @Test
    void repairThatAPauseOrAStallBlocksIsNotListedTwice() {
        RemediationView.Stall stall = new RemediationView.Stall(RemediationView.Stall.Kind.RIGHTS_MISSING, "Why.");
        RemediationView view = RemediationView.EMPTY.under(
                new TestingPolicy(Mode.ENFORCE).paused("upgrade").policy(),
                Stalls.NONE.with(Stalls.Source.RIGHTS, () -> Optional.of(stall)));
        GroupState state = blocking(
                under(view),
                new BlockedRepair("nodeAction Cordon", Reason.RIGHTS_MISSING),
                new BlockedRepair("podAction Evict", Reason.PAUSED));
        assertThat(problems(state)).containsExactly("Error RightsMissing", "Warning Paused");
    }

    @Test
    void invalidSpecIsTheOnlyProblem() {
        FailureGroupStatus status = InvalidSpec.status("wrong", 9, Optional.empty(), Groups.LATE);
        assertThat(status.problems).extracting(problem -> problem.reason).containsExactly("InvalidSpec");
        assertThat(status.protection).isNotNull();
    }

    @Test
    void newLeaderKeepsTheStoredForecastUntilItSeesAPodOrTheSpecChanges() {
        Protection.Forecast crash =
                new Protection.Forecast(Protection.Fault.CRASH, Protection.Outcome.RESTART, "at once", "So.", "");
        FailureGroupStatus stored = first(HEALTHY.with(new Protection(
                List.of("train"), List.of("0.6.0"), List.of(crash), List.of(), List.of(), Set.of(), false, "")));
        assertThat(Groups.next(HEALTHY, stored).protection)
                .usingRecursiveComparison()
                .isEqualTo(stored.protection);

        stored.observedGeneration = 1L;
        assertThat(Groups.next(HEALTHY, stored).protection.faults)
                .extracting(fault -> fault.outcome)
                .containsOnly("Unknown");
    }

    @Test
    void missingPodsAreAnErrorOnlyAfterTheJobsStart() {
        assertThat(problems(Groups.state(0, Fuse.NONE, List.of(A), List.of(), RemediationView.EMPTY)))
                .containsExactly("Warning TooFewMembers");
        assertThat(problems(Groups.state(2, Fuse.NONE, List.of(A), List.of(), RemediationView.EMPTY)))
                .containsExactly("Error TooFewMembers");
    }

    @Test
    void ignoredOptionIsAnErrorAndGivesOneEventWithItsRemedy() {
        GroupState state = HEALTHY.with(new Protection(
                List.of(), List.of(), List.of(), List.of(), List.of(), Set.of(), false, "--save-within=90"));
        assertThat(problems(state)).containsExactly("Error OptionIgnored");
        assertThat(EventComposer.between(Optional.of(first(HEALTHY)), first(state)))
                .singleElement()
                .satisfies(event -> assertThat(event.message()).contains("--save-within=90", "Correct the annotation"));
        assertThat(EventComposer.between(Optional.of(first(state)), first(state)))
                .isEmpty();
    }

    @Test
    void watchRanksIsAdvisedOnlyToAJobWithoutIt() {
        GroupState watched =
                HEALTHY.with(new Protection(List.of(), List.of(), List.of(), List.of(), List.of(), Set.of(), true, ""));
        assertThat(ProgressComposer.condition(HEALTHY).message()).contains("--watch-ranks");
        assertThat(ProgressComposer.condition(watched).message()).doesNotContain("--watch-ranks");
    }
}
