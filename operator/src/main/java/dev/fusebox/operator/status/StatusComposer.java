package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.FenceStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.api.v1alpha1.ProblemStatus;
import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.OldAgents;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.model.StoredFence;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Computes a FailureGroup's status from the group's state. Pure; existing timestamps come from the previous status. */
public final class StatusComposer {
    /** These are not written back if they cannot be read: the first five are composed anew, the rest has other writers. */
    private static final Set<String> NOT_KEPT =
            Set.of("conditions", "problems", "protection", "fence", "recovery", "repairs", "intent", "leaderEpoch");

    /** The reasons with which Ready is False although nothing is wrong. They must fire no alert. */
    private static final Set<String> IDLE = Set.of(
            ConditionReason.NO_PODS_SELECTED, ConditionReason.SCHEDULING_GATED, ConditionReason.MEMBERS_STARTING);

    private StatusComposer() {}

    /** Returns the status of a hand-written group. */
    public static FailureGroupStatus compose(GroupState state, Optional<FailureGroupStatus> before, Instant now) {
        return compose(state, "", before, now);
    }

    /**
     * Returns the status for the state.
     *
     * @param profile the name of a created group's profile, or empty
     * @param before the stored status, for its timestamps
     * @param now wall-clock time, for new timestamps
     */
    public static FailureGroupStatus compose(
            GroupState state, String profile, Optional<FailureGroupStatus> before, Instant now) {
        FailureGroupStatus status = new FailureGroupStatus();
        status.observedGeneration = state.generation();
        status.type = state.type().map(GroupType::text).orElse(null);
        status.epoch = state.epoch() == 0 ? null : state.epoch();
        status.fuse = switch (state.fuse()) {
            case NONE -> null;
            case FORMING -> FailureGroupStatus.FuseState.Forming;
            case INTACT -> FailureGroupStatus.FuseState.Intact;
            case BURNT -> FailureGroupStatus.FuseState.Burnt;
        };
        status.members = new FailureGroupStatus.MemberCounts();
        status.members.selected = state.selected().size();
        status.members.reporting = state.reporting();
        status.members.suspected = state.cases().size();
        status.members.healthy = state.healthy();
        status.step = state.progress().hasStep() ? state.progress().getStep() : null;
        status.hang = ProgressComposer.hang(state).orElse(null);
        status.timeLost = TimeLostComposer.timeLost(state.timeLost()).orElse(null);
        status.runTime = RunTimeComposer.runTime(status, before.orElseGet(FailureGroupStatus::new), now)
                .orElse(null);
        status.pace = StoredPace.compose(state.pace()).orElse(null);
        status.fence = state.fence().map(StatusComposer::fence).orElse(null);
        status.recovery = StoredAttempts.compose(state.attempts()).orElse(null);
        status.suspects = SuspectComposer.suspects(state);
        status.incidents = IncidentComposer.incidents(state, before);
        status.lastAction = state.remediation().done().stream()
                .findFirst()
                .map(StatusComposer::lastAction)
                .or(() -> before.map(b -> b.lastAction))
                .orElse(null);
        status.conditions = ConditionComposer.of(
                state, before.map(b -> b.conditions).orElse(List.of()), now.truncatedTo(ChronoUnit.SECONDS));
        List<ProblemStatus> problems = ProblemComposer.problems(state, status.incidents);
        status.problems = problems.isEmpty() ? null : problems;
        status.protection = ProtectionComposer.protection(state, profile, before);
        before.ifPresent(stored -> keepUnknownFields(stored, status));
        return status;
    }

    /**
     * Copies the fields of a later release. It applies its status under the same field manager, so the API server would
     * remove every field that is left out. Fields inside the parts that describe the present are not copied, because
     * they would be outdated.
     */
    private static void keepUnknownFields(FailureGroupStatus stored, FailureGroupStatus status) {
        status.unknownFields = stored.unknownFields;
        if (stored.timeLost != null && status.timeLost != null) {
            status.timeLost.unknownFields = stored.timeLost.unknownFields;
        }
        for (IncidentStatus incident : status.incidents) {
            stored.incidents.stream()
                    .filter(same -> incident.id.equals(same.id))
                    .forEach(same -> incident.unknownFields = same.unknownFields);
        }
    }

    /** Returns the conditions by type: 1 for True, 0 for False, -1 for Unknown and for Ready of an idle or starting group. */
    public static Map<String, Integer> conditions(GroupState state) {
        return ConditionComposer.drafts(state).stream()
                .collect(Collectors.toMap(ConditionDraft::type, draft -> switch (draft.status()) {
                    case "True" -> 1;
                    case "False" -> IDLE.contains(draft.reason()) ? -1 : 0;
                    default -> -1;
                }));
    }

    /** Returns whether the stored condition Ready is False for a reason that fires an alert. */
    public static boolean isDegraded(Optional<FailureGroupStatus> stored) {
        return stored.map(status -> status.conditions).orElse(List.of()).stream()
                .filter(condition -> ConditionReason.READY.equals(condition.getType()))
                .anyMatch(ready -> "False".equals(ready.getStatus())
                        && IDLE.stream().noneMatch(idle -> idle.equals(ready.getReason())));
    }

    /** Returns whether the stored status shows an agent older than 0.6.0. An operator of 0.6.0 only lists its version. */
    public static boolean tellsOfOldAgents(FailureGroupStatus stored) {
        String reason = ConditionReason.of(RemediationView.Stall.Kind.OLD_AGENTS);
        return stored.conditions.stream().anyMatch(condition -> reason.equals(condition.getReason()))
                || (stored.protection != null
                        && stored.protection.agentVersions.stream().anyMatch(OldAgents::isOld));
    }

    /** Returns the fields of a stored status that this class composes or keeps. The others have other writers. */
    public static FailureGroupStatus summary(FailureGroupStatus stored) {
        FailureGroupStatus summary = new FailureGroupStatus();
        summary.observedGeneration = stored.observedGeneration;
        summary.type = stored.type;
        summary.epoch = stored.epoch;
        summary.fuse = stored.fuse;
        summary.members = stored.members;
        summary.step = stored.step;
        summary.hang = stored.hang;
        summary.timeLost = stored.timeLost;
        summary.runTime = stored.runTime;
        summary.pace = stored.pace;
        summary.fence = stored.fence;
        summary.recovery = stored.recovery;
        summary.suspects = stored.suspects;
        summary.incidents = stored.incidents;
        summary.lastAction = stored.lastAction;
        summary.problems = stored.problems;
        summary.protection = stored.protection;
        summary.conditions = stored.conditions;
        summary.unknownFields.putAll(stored.unknownFields);
        summary.unknownFields.keySet().removeAll(NOT_KEPT);
        return summary;
    }

    private static FailureGroupStatus.LastAction lastAction(RemediationView.Done done) {
        FailureGroupStatus.LastAction last = new FailureGroupStatus.LastAction();
        last.action = done.action();
        last.podUID = done.caseUid();
        last.result = done.result();
        last.at = done.at().truncatedTo(ChronoUnit.SECONDS).toString();
        return last;
    }

    private static FenceStatus fence(StoredFence known) {
        FenceStatus fence = new FenceStatus();
        fence.epoch = known.epoch();
        fence.pods = known.pods().stream().sorted().collect(Collectors.joining());
        fence.milliseconds = known.fenceMilliseconds();
        fence.gracePeriodSeconds = known.gracePeriodSeconds();
        fence.hardLeaseMilliseconds = known.hardLeaseMilliseconds();
        fence.witnessNodes = known.witnessNodes().isEmpty() ? null : known.witnessNodes();
        return fence;
    }
}
