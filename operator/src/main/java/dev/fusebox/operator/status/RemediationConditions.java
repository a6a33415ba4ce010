package dev.fusebox.operator.status;

import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.model.RemediationView;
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
                        ConditionReason.STALLED, ConditionReason.NOT_STALLED, "The group needs no manual action."));
    }

    static ConditionDraft storm(GroupState state) {
        return state.remediation().limits().contains(Reason.STORM_ACTIVE)
                ? ConditionDraft.yes(
                        ConditionReason.STORM_ACTIVE,
                        ConditionReason.MANY_FAILURES,
                        "More than maxUnhealthy members have failed at once. No repair begins while that lasts, or for"
                                + " stormCooldownSeconds afterwards. Look for a shared cause."
                                + (state.remediation().obstacles().contains(Reason.STORM_ACTIVE)
                                        ? ""
                                        : " Lost pods are replaced all the same."))
                : ConditionDraft.no(
                        ConditionReason.STORM_ACTIVE,
                        ConditionReason.NO_STORM,
                        "Failures are within maxUnhealthy, so no storm blocks repairs.");
    }

    /**
     * Returns RemediationAllowed. It is True whenever the planner has an action for the worker in mode Enforce.
     * Otherwise it names the first obstacle: an old agent, a setting, a stall that blocks all cases, a rule for one
     * case, or for all.
     */
    static ConditionDraft allowed(GroupState state) {
        RemediationView view = state.remediation();
        if (view.hasOldAgents()) {
            RemediationView.Stall old = view.stall().orElseThrow();
            return not(ConditionReason.of(old.kind()), old.message());
        }
        Optional<String> withheld = view.policy().unattended().whyWithheld();
        if (view.policy().mode() == Mode.OBSERVE && withheld.isPresent()) {
            return not(ConditionReason.UNATTENDED_NOT_APPLIED, withheld.get());
        }
        if (view.policy().mode() == Mode.OBSERVE) {
            return not(
                    ConditionReason.MODE_OBSERVE,
                    "Mode Observe repairs nothing. To allow repairs, set spec.remediation.mode to Enforce.");
        }
        if (!view.policy().pauseRequests().isEmpty()) {
            String requests = String.join(", ", view.policy().pauseRequests());
            return not(
                    ConditionReason.PAUSED,
                    "Repairs are paused (" + requests + "). To allow them again, run kubectl fusebox resume.");
        }
        if (view.actionDue()) {
            return willing(state);
        }
        // A stall only lends its message to a reason that blocks every action.
        Optional<RemediationView.Stall> stall = view.stalls()
                .first()
                .filter(s -> view.against().stream().map(Reason::text).anyMatch(ConditionReason.of(s.kind())::equals));
        if (stall.isPresent()) {
            return not(ConditionReason.of(stall.get().kind()), stall.get().message());
        }
        Optional<Reason> spent =
                view.against().stream().filter(Reason.BUDGET_EXHAUSTED::equals).findFirst();
        Optional<Reason> forAll = spent.or(() -> view.obstacles().stream()
                .filter(reason -> reason != Reason.TOO_FEW_AGENTS || !onlyStartingPodsAreSilent(state))
                .findFirst());
        return blocked(state)
                .filter(_ -> spent.isEmpty())
                .or(() -> forAll.map(r -> not(r.text(), "No repair is made: " + r.message() + ".")))
                .orElseGet(() -> willing(state));
    }

    /** In a rollout, the agents of the new pods have not started yet, which is no fault of the network. */
    private static boolean onlyStartingPodsAreSilent(GroupState state) {
        long started = state.selected().stream()
                .filter(pod -> !state.availability().of(pod.uid()).isStarting())
                .count();
        return started < state.selected().size() && state.reporting() >= started;
    }

    private static ConditionDraft willing(GroupState state) {
        return state.remediation().policy().mode() == Mode.DRY_RUN
                ? not(
                        ConditionReason.MODE_DRY_RUN,
                        "Mode DryRun only reports repairs. To make them, set spec.remediation.mode to Enforce.")
                : ConditionDraft.yes(
                        ConditionReason.REMEDIATION_ALLOWED,
                        ConditionReason.ALLOWED,
                        "Fusebox may repair a failed member if all safety rules allow it"
                                + DiagnosisText.of(state.selected(), PodDiagnosis.Kind.COUNTED_RESTARTS) + ".");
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
        Decision first = due.getFirst();
        return first.blockedBy()
                .map(r -> not(r.text(), "The repair for " + first.podName() + " is blocked: " + r.message() + "."));
    }

    private static ConditionDraft not(String reason, String message) {
        return ConditionDraft.no(ConditionReason.REMEDIATION_ALLOWED, reason, message);
    }
}
