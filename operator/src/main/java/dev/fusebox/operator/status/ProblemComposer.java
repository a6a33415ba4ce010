package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.ProblemStatus;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Composes {@code status.problems}. Its first entry is the one answer to how a group is now: {@code kubectl get}, the
 * plugin and the page all show its severity and its headline. Present trouble comes first. It repeats the conditions'
 * messages, so it seldom causes a status write of its own. {@link SetUpProblems} follow. Pure.
 */
final class ProblemComposer {
    private static final int MAX_PROBLEMS = 16;
    private static final Comparator<Problem> ERRORS_FIRST = Comparator.comparing(problem -> !problem.isError());
    private static final String ASK_WHY = "Run kubectl fusebox why for the cause.";

    private ProblemComposer() {}

    /** Returns the problems, most urgent first. The incidents of the status say how its members have failed. */
    static List<ProblemStatus> problems(GroupState state, List<IncidentStatus> incidents) {
        Headlines headlines = new Headlines(state, incidents);
        Map<String, ConditionDraft> conditions = ConditionComposer.drafts(state).stream()
                .collect(Collectors.toMap(ConditionDraft::type, draft -> draft));
        Function<String, ConditionDraft> condition = type -> Objects.requireNonNull(conditions.get(type));
        Stream<Problem> present = Stream.of(
                        when("True", condition.apply(ConditionReason.STALLED), true),
                        progress(state, condition.apply(ConditionReason.APPLICATION_PROGRESSING)),
                        hindrance(state.progress()),
                        agents(condition.apply(ConditionReason.MEMBERS_INJECTED)),
                        ready(
                                state,
                                condition.apply(ConditionReason.READY),
                                condition.apply(ConditionReason.FUSE_INTACT)),
                        when("True", condition.apply(ConditionReason.STORM_ACTIVE), false),
                        when("False", condition.apply(ConditionReason.LINKS_HEALTHY), false))
                .flatMap(Optional::stream);
        return Stream.concat(
                        present.sorted(ERRORS_FIRST), SetUpProblems.of(state).sorted(ERRORS_FIRST))
                .limit(MAX_PROBLEMS)
                .map(problem -> headlines.of(problem).map(problem::status).orElseGet(problem::status))
                .toList();
    }

    private static Optional<Problem> when(String status, ConditionDraft condition, boolean isError) {
        return Optional.of(Problem.of(condition, isError, ""))
                .filter(_ -> condition.status().equals(status));
    }

    private static Optional<Problem> progress(GroupState state, ConditionDraft condition) {
        return switch (condition.reason()) {
            case ConditionReason.MEMBER_HANGS, ConditionReason.NO_MEMBER_NAMED ->
                Optional.of(Problem.of(condition, ProgressTracker.showsHang(state.progress()), ""));
            case ConditionReason.JOB_SLOWER, ConditionReason.MEMBER_STRAGGLES ->
                Optional.of(Problem.of(condition, false, ""));
            default -> Optional.empty();
        };
    }

    private static Optional<Problem> hindrance(ProgressReport report) {
        Optional<String> reason = switch (report.getHindrance()) {
            case BLIND -> Optional.of(ProblemReason.HANGS_NOT_RESTARTED);
            case ALIVE -> Optional.of(ProblemReason.RESTART_HELD_BACK);
            case NONE, UNRECOGNIZED -> Optional.empty();
        };
        return reason.map(known -> Problem.warning(known, report.getHindranceText(), ""));
    }

    private static Optional<Problem> agents(ConditionDraft injected) {
        // Ready has the reason MembersMissing too, with another meaning.
        return when("False", injected, true)
                .map(problem -> injected.reason().equals(ConditionReason.MEMBERS_MISSING)
                        ? new Problem(ProblemReason.MEMBERS_NOT_JOINED, true, injected.type(), injected.message(), "")
                        : problem);
    }

    private static Optional<Problem> ready(GroupState state, ConditionDraft ready, ConditionDraft fuse) {
        return switch (ready.reason()) {
            case ConditionReason.GROUP_INTACT ->
                Optional.of(new Problem(
                                ProblemReason.INCOMPLETE, lacksFailedMember(state), ready.type(), ready.message(), ""))
                        .filter(_ -> state.healthy() < ReadyCondition.wanted(state));
            case ConditionReason.FORMING -> Optional.of(Problem.of(ready, lacksFailedMember(state), ""));
            case ConditionReason.SCALED_TO_ZERO -> Optional.empty();
            case ConditionReason.NO_PODS_SELECTED, ConditionReason.SCHEDULING_GATED, ConditionReason.MEMBERS_STARTING ->
                Optional.of(Problem.of(ready, false, ""));
            case ConditionReason.BURNT ->
                Optional.of(new Problem(
                        ready.reason(),
                        true,
                        ready.type(),
                        fuse.message() + " " + ConditionComposer.waiting(state),
                        ASK_WHY));
            case ConditionReason.DEVICE_CONTAINER_FAILED ->
                Optional.of(Problem.of(ready, true, "Read that container's log, and start the job again."));
            default ->
                Optional.of(Problem.of(ready, !isStarting(state) && !ReadyCondition.lacksOnlyNewPods(state), ""));
        };
    }

    private static boolean lacksFailedMember(GroupState state) {
        return !state.cases().isEmpty() || state.availability().afterFailure();
    }

    /** A wrapped command that waits for too long stalls the group, which is an error of its own. */
    private static boolean isStarting(GroupState state) {
        boolean untroubled = state.epoch() <= 1
                && state.incidents().isEmpty()
                && state.cases().isEmpty()
                && state.unreplaced().isEmpty();
        boolean awaitsFirstEpoch = state.epoch() == 0
                && (state.selected().size() < state.minMembers()
                        || state.selected().stream()
                                .anyMatch(pod -> pod.command().wrapped().isPresent()));
        return untroubled && (awaitsFirstEpoch || !state.selected().stream().allMatch(PodFact::running));
    }
}
