package dev.fusebox.operator.status;

import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.NameList;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.suspicion.MissingMember;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Computes the nine conditions of a group. Every status has all of them, except that of an {@link EmptyGroup}. */
final class ConditionComposer {
    static final String NO_PODS =
            "The selector matches no pod of this namespace, or all have ended. If you expect members, check the pods' labels.";
    private static final String NO_EPOCH = "No epoch is under way.";

    private ConditionComposer() {}

    static List<Condition> of(GroupState state, List<Condition> before, Instant now) {
        return EmptyGroup.settle(conditions(drafts(state), state.generation(), before, now), now);
    }

    /** Returns all nine conditions, without transition times. */
    static List<ConditionDraft> drafts(GroupState state) {
        return List.of(
                ReadyCondition.of(state),
                reconciling(state),
                RemediationConditions.stalled(state),
                injected(state),
                fuse(state),
                links(state),
                RemediationConditions.allowed(state),
                RemediationConditions.storm(state),
                ProgressComposer.condition(state));
    }

    static List<Condition> ofInvalid(
            String reason, String message, long generation, List<Condition> before, Instant now) {
        return conditions(
                List.of(
                        ConditionDraft.no(ConditionReason.READY, reason, message),
                        ConditionDraft.no(ConditionReason.RECONCILING, reason, message),
                        ConditionDraft.yes(ConditionReason.STALLED, reason, message),
                        ConditionDraft.unknown(ConditionReason.MEMBERS_INJECTED, reason, message),
                        ConditionDraft.unknown(ConditionReason.FUSE_INTACT, reason, message),
                        ConditionDraft.unknown(ConditionReason.LINKS_HEALTHY, reason, message),
                        ConditionDraft.no(ConditionReason.REMEDIATION_ALLOWED, reason, message),
                        ConditionDraft.no(
                                ConditionReason.STORM_ACTIVE,
                                ConditionReason.NO_STORM,
                                "Storms are not reported while the group is invalid."),
                        ConditionDraft.unknown(ConditionReason.APPLICATION_PROGRESSING, reason, message)),
                generation,
                before,
                now);
    }

    private static List<Condition> conditions(
            List<ConditionDraft> drafts, long generation, List<Condition> before, Instant now) {
        Map<String, Condition> existing =
                before.stream().collect(Collectors.toMap(Condition::getType, Function.identity()));
        return drafts.stream()
                .map(draft -> condition(draft, existing, generation, now))
                .toList();
    }

    private static Condition condition(
            ConditionDraft draft, Map<String, Condition> existing, long generation, Instant now) {
        Optional<Condition> same = Optional.ofNullable(existing.get(draft.type()))
                .filter(c -> draft.status().equals(c.getStatus()));
        return new ConditionBuilder()
                .withType(draft.type())
                .withStatus(draft.status())
                .withReason(draft.reason())
                .withMessage(draft.message())
                .withObservedGeneration(generation)
                .withLastTransitionTime(
                        same.map(Condition::getLastTransitionTime).orElseGet(now::toString))
                .build();
    }

    private static ConditionDraft reconciling(GroupState state) {
        Optional<RemediationView.Stall> stall = state.remediation().stall();
        if (stall.isPresent()) {
            return ConditionDraft.no(
                    ConditionReason.RECONCILING,
                    ConditionReason.of(stall.get().kind()),
                    "The group needs manual action. The condition Stalled says what to do.");
        }
        ConditionDraft ready = ReadyCondition.of(state);
        if (state.fuse() == Fuse.INTACT && ready.status().equals("False")) {
            return ConditionDraft.yes(ConditionReason.RECONCILING, ready.reason(), ready.message());
        }
        return state.fuse() == Fuse.INTACT || state.selected().isEmpty()
                ? ConditionDraft.no(ConditionReason.RECONCILING, ConditionReason.SETTLED, "No change is under way.")
                : ConditionDraft.yes(ConditionReason.RECONCILING, ConditionReason.FORMING, waiting(state));
    }

    private static ConditionDraft injected(GroupState state) {
        List<PodFact> withoutAgent = state.withoutAgent();
        if (!withoutAgent.isEmpty()) {
            return ConditionDraft.no(
                    ConditionReason.MEMBERS_INJECTED,
                    ConditionReason.AGENT_MISSING,
                    "These pods are left out of the group, because no agent runs in them: "
                            + NameList.of(
                                    withoutAgent.stream().map(PodFact::name).toList())
                            + DiagnosisText.of(withoutAgent, Kind.NEEDS_AGENT, Kind.NO_AGENT) + ".");
        }
        String refused = DiagnosisText.of(state.selected(), Kind.NO_CERTIFICATE);
        if (!refused.isEmpty()) {
            return ConditionDraft.no(
                    ConditionReason.MEMBERS_INJECTED,
                    ConditionReason.MEMBERS_MISSING,
                    "Some agents cannot reach the operator" + refused + ".");
        }
        if (!state.missing().isEmpty()) {
            return ConditionDraft.no(
                    ConditionReason.MEMBERS_INJECTED,
                    ConditionReason.MEMBERS_MISSING,
                    "Some members have not joined the group: " + MissingMember.text(state.missing(), state.selected())
                            + DiagnosisText.of(state.selected(), Kind.WRONG_CLOCK)
                            + ". Check their agents' logs and the network policies.");
        }
        return state.selected().isEmpty()
                ? ConditionDraft.unknown(ConditionReason.MEMBERS_INJECTED, ConditionReason.NO_PODS_SELECTED, NO_PODS)
                : ConditionDraft.yes(
                        ConditionReason.MEMBERS_INJECTED,
                        ConditionReason.ALL_INJECTED,
                        "Every pod has an agent"
                                + DiagnosisText.of(state.selected(), Kind.NOT_WRAPPED, Kind.NO_READINESS_PROBE)
                                + DiagnosisText.of(state.selected(), Kind.LIVENESS_PROBE, Kind.LOWER_QOS_CLASS) + ".");
    }

    private static ConditionDraft fuse(GroupState state) {
        return switch (state.fuse()) {
            case INTACT ->
                ConditionDraft.yes(
                        ConditionReason.FUSE_INTACT, ConditionReason.INTACT, "Epoch " + state.epoch() + " is intact.");
            case BURNT ->
                ConditionDraft.no(
                        ConditionReason.FUSE_INTACT,
                        ConditionReason.BURNT,
                        state.incidents().isEmpty()
                                ? "Epoch " + state.epoch() + " is burnt."
                                : IncidentComposer.burnt(
                                        state.incidents().get(0).cause()));
            case FORMING ->
                ConditionDraft.no(
                        ConditionReason.FUSE_INTACT,
                        ConditionReason.FORMING,
                        "Epoch " + state.epoch() + " is forming.");
            case NONE -> ConditionDraft.unknown(ConditionReason.FUSE_INTACT, ConditionReason.NO_EPOCH, NO_EPOCH);
        };
    }

    private static ConditionDraft links(GroupState state) {
        if (state.fuse() == Fuse.NONE) {
            return ConditionDraft.unknown(ConditionReason.LINKS_HEALTHY, ConditionReason.NO_EPOCH, NO_EPOCH);
        }
        if (state.blindLinks().isEmpty()) {
            return ConditionDraft.yes(
                    ConditionReason.LINKS_HEALTHY, ConditionReason.ALL_LINKS, "No link is known to be broken.");
        }
        Map<String, String> byUid = state.selected().stream().collect(Collectors.toMap(PodFact::uid, PodFact::name));
        List<String> links = state.blindLinks().entrySet().stream()
                .map(e -> NameList.of(e.getValue().stream()
                                .map(uid -> byUid.getOrDefault(uid, uid))
                                .toList())
                        + " cannot reach " + byUid.getOrDefault(e.getKey(), e.getKey()))
                .sorted()
                .toList();
        return ConditionDraft.no(
                ConditionReason.LINKS_HEALTHY,
                ConditionReason.LINKS_DEGRADED,
                "Some links are broken: " + NameList.of(links) + ". Check the network between these pods.");
    }

    static String waiting(GroupState state) {
        return "Waiting for " + (state.waitingFor().isEmpty() ? "members" : state.waitingFor()) + obstacles(state)
                + ".";
    }

    static String obstacles(GroupState state) {
        return DiagnosisText.of(state.selected(), Kind.WRONG_CLOCK, Kind.UNSCHEDULABLE, Kind.GATED);
    }
}
