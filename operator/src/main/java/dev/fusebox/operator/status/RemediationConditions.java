package dev.fusebox.operator.status;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RemediationView;
import dev.fusebox.operator.roster.PodDiagnosis;
import dev.fusebox.operator.roster.RemediationPolicy.Mode;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Optional;

/** The conditions about what the operator may do, and what it waits for. */
final class RemediationConditions {
    private RemediationConditions() {}

    static ConditionDraft stalled(GroupState state) {
        return state.remediation()
                .stall()
                .map(stall ->
                        ConditionDraft.yes(ConditionReason.STALLED, ConditionReason.of(stall.kind()), stall.message()))
                .orElseGet(() -> ConditionDraft.no(
                        ConditionReason.STALLED, ConditionReason.NOT_STALLED, "nothing waits for a person"));
    }

    static ConditionDraft storm(GroupState state) {
        return state.remediation().against().contains(Reason.STORM_ACTIVE)
                ? ConditionDraft.yes(
                        ConditionReason.STORM_ACTIVE,
                        ConditionReason.MANY_FAILURES,
                        "many failures at once: no action begins until stormCooldownSeconds after the last")
                : ConditionDraft.no(ConditionReason.STORM_ACTIVE, ConditionReason.NO_STORM, "no storm of failures");
    }

    /**
     * Returns RemediationAllowed. Checks the settings, then the rules for each case, then those that block all cases.
     */
    static ConditionDraft allowed(GroupState state) {
        RemediationView view = state.remediation();
        if (view.policy().mode() == Mode.OBSERVE) {
            return not(ConditionReason.MODE_OBSERVE, Reason.MODE_OBSERVE.message());
        }
        if (!view.policy().pauseRequests().isEmpty()) {
            String requests = String.join(", ", view.policy().pauseRequests());
            return not(
                    ConditionReason.PAUSED, "repairs are paused (" + requests + "); remove the pauseRequests to go on");
        }
        Optional<RemediationView.Stall> stall =
                view.stall().filter(s -> s.kind().stopsActions());
        if (stall.isPresent()) {
            return not(ConditionReason.of(stall.get().kind()), stall.get().message());
        }
        return blocked(state)
                .or(() -> view.against().stream().findFirst().map(reason -> not(reason.text(), reason.message())))
                .orElseGet(() -> willing(state));
    }

    private static ConditionDraft willing(GroupState state) {
        return state.remediation().policy().mode() == Mode.DRY_RUN
                ? not(ConditionReason.MODE_DRY_RUN, "mode DryRun only reports repairs; set Enforce to make them")
                : ConditionDraft.yes(
                        ConditionReason.REMEDIATION_ALLOWED,
                        ConditionReason.ALLOWED,
                        "mode Enforce; the rules are asked when a member fails"
                                + DiagnosisText.of(state.selected(), PodDiagnosis.Kind.COUNTED_RESTARTS));
    }

    /** Returns the first rule that blocks the first case with an action; empty if any case may be acted on. */
    private static Optional<ConditionDraft> blocked(GroupState state) {
        List<Decision> due = state.remediation()
                .podsFirst()
                .filter(d -> d.action().kind() != Action.Kind.NONE)
                .toList();
        if (due.isEmpty()
                || due.stream()
                        .anyMatch(d -> d.blockedBy().isEmpty()
                                && d.action().isOnNode()
                                        == due.getFirst().action().isOnNode())) {
            return Optional.empty();
        }
        return due.getFirst()
                .blockedBy()
                .map(reason -> not(reason.text(), due.getFirst().podName() + ": " + reason.message()));
    }

    private static ConditionDraft not(String reason, String message) {
        return ConditionDraft.no(ConditionReason.REMEDIATION_ALLOWED, reason, message);
    }
}
