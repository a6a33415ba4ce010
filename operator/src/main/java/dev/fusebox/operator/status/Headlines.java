package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.incident.FailureKind;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says in one sentence what is wrong with a group now. Every view shows the headline of the first problem. Pure.
 *
 * @param incidents those of the status, newest first
 */
record Headlines(GroupState state, List<IncidentStatus> incidents) {
    private static final int MAX_KINDS = 2;

    /** Returns the headline of a problem that repeats a condition; empty if the first sentence of its message serves. */
    Optional<String> of(Problem problem) {
        return switch (problem.condition()) {
            case ConditionReason.STALLED -> Optional.of("The group needs manual action.");
            case ConditionReason.STORM_ACTIVE ->
                Optional.of("Repairs wait, because many members have just failed at once.");
            case ConditionReason.LINKS_HEALTHY -> Optional.of("Some members cannot reach each other.");
            case ConditionReason.MEMBERS_INJECTED ->
                Optional.of(
                        problem.reason().equals(ConditionReason.AGENT_MISSING)
                                ? "Some pods have no agent."
                                : "Some members have not joined the group.");
            case ConditionReason.APPLICATION_PROGRESSING -> ofProgress(problem);
            case ConditionReason.READY -> ofReady(problem);
            default -> Optional.empty();
        };
    }

    private Optional<String> ofProgress(Problem problem) {
        List<String> hung = ProgressComposer.hungPods(state);
        String subject = ProgressComposer.subject(state);
        Optional<SlowdownText> slower =
                SlowdownText.of(state.pace()).filter(text -> text.reason().equals(problem.reason()));
        if (slower.isPresent()) {
            return slower.map(SlowdownText::headline);
        }
        if (!problem.isError()) {
            return Optional.of(subject + " pauses for unusually long, and no member is named.");
        }
        return Optional.of(
                switch (hung.size()) {
                    case 0 -> subject + " hangs, and no member stands out.";
                    case 1 -> hung.getFirst() + " hangs, and the others wait for it.";
                    default -> FailureText.listed(hung) + " hang, and the others wait for them.";
                });
    }

    private Optional<String> ofReady(Problem problem) {
        return switch (problem.reason()) {
            case ConditionReason.DEVICE_CONTAINER_FAILED -> Optional.of("A container that holds devices has failed.");
            case ConditionReason.NO_PODS_SELECTED -> Optional.of("The group has no pods.");
            case ConditionReason.SCHEDULING_GATED -> Optional.of("All pods wait at a scheduling gate.");
            case ConditionReason.MEMBERS_STARTING -> Optional.of("Members are starting, and none has failed.");
            default -> Optional.of(failures().orElseGet(this::members));
        };
    }

    private String members() {
        int healthy = state.healthy();
        if (ReadyCondition.lacksOnlyNewPods(state)) {
            return state.availability().wanted().isPresent()
                    ? "A pod is yet to be created, and no member has failed."
                    : "A pod is ending or has gone, and no member has failed.";
        }
        return switch (state.fuse()) {
            case INTACT ->
                healthy + " of " + ReadyCondition.wanted(state) + " members " + (healthy == 1 ? "is" : "are")
                        + " healthy.";
            case FORMING -> "The group is forming.";
            case BURNT, NONE -> "The group waits for members.";
        };
    }

    /**
     * Names the pods of the newest incident while that lasts, and all others that are down. When a member only hears too
     * few peers, the failure of those explains it.
     */
    private Optional<String> failures() {
        Map<FailureKind, List<String>> pods = new LinkedHashMap<>();
        Optional<IncidentStatus> burn = incidents.stream().findFirst().filter(this::lasts);
        List<String> named = burn.map(FailureText::pods).orElse(List.of());
        burn.ifPresent(incident -> pods.put(FailureText.how(incident), new ArrayList<>(named)));
        state.cases().stream()
                .filter(open -> !named.contains(open.name()) && !state.isPairWithBrokenLink())
                .filter(open -> named.isEmpty() || !open.is(VerdictKind.ISOLATED))
                .forEach(open ->
                        pods.computeIfAbsent(how(open), _ -> new ArrayList<>()).add(open.name()));
        List<String> all = pods.values().stream().flatMap(List::stream).toList();
        pods.values().removeIf(names -> names.isEmpty() && !all.isEmpty());
        if (pods.size() > MAX_KINDS) {
            return Optional.of(FailureText.listed(all) + " failed.");
        }
        return Optional.of(pods.entrySet().stream()
                        .map(kind -> FailureText.of(kind.getKey(), kind.getValue(), List.of()))
                        .collect(Collectors.joining(", and ", "", ".")))
                .filter(_ -> !pods.isEmpty());
    }

    /** An incident lasts until a later epoch is intact, and then for as long as its pod is missing or unhealthy. */
    private boolean lasts(IncidentStatus incident) {
        if (state.fuse() != Fuse.INTACT) {
            return Objects.equals(incident.epoch, state.fuse() == Fuse.FORMING ? state.epoch() - 1 : state.epoch());
        }
        Set<String> healthy = state.healthyMembers();
        return !new IncidentStory(incident, state).isOver()
                && Stream.concat(state.selected().stream(), state.unreplaced().stream())
                        .filter(pod -> !healthy.contains(pod.uid()))
                        .anyMatch(pod -> FailureText.pods(incident).contains(pod.name()));
    }

    /** Takes the kind of failure from an incident about the pod since its verdict, or else from that verdict. */
    private FailureKind how(Case open) {
        return incidents.stream()
                .filter(incident -> Objects.requireNonNullElse(incident.epoch, 0L) >= open.epoch())
                .filter(incident -> FailureText.pods(incident).contains(open.name()))
                .map(FailureText::how)
                .findFirst()
                .orElseGet(() -> ofVerdict(open));
    }

    private static FailureKind ofVerdict(Case open) {
        if (open.is(VerdictKind.UNREACHABLE)) {
            return FailureKind.UNREACHABLE;
        }
        if (open.is(VerdictKind.LINK_DEGRADED)) {
            return FailureKind.LINK_BROKEN;
        }
        return open.is(VerdictKind.ISOLATED) ? FailureKind.CUT_OFF : FailureKind.UNCLEAR;
    }
}
