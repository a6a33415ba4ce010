package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.RemediationView.Stall.Kind;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Optional;

/** Finds the first reason why a group needs a person. Pure. */
final class Stalls {
    private Stalls() {}

    static Optional<Stall> of(RepairPlanner.Group group, List<Decision> decisions, ClusterView cluster) {
        GroupSpec spec = group.spec();
        if (group.awaitsResume()) {
            return stall(
                    Kind.REFORM_MANUAL,
                    "The fuse burnt, and reform is Manual. Find the cause, then give the annotation " + GroupSpec.RESUME
                            + " a new value.");
        }
        if (group.planner()
                .history()
                .filter(stored -> stored.current(spec, cluster.now().wall()).isLatched(spec.remediation()))
                .isPresent()) {
            return stall(Kind.BUDGET_EXHAUSTED, "No repair is made: " + Reason.BUDGET_EXHAUSTED.message() + ".");
        }
        for (Decision decision : decisions) {
            Optional<Reason> delay = decision.blockedBy()
                    .filter(reason -> reason == Reason.BACKING_OFF || reason == Reason.BUDGET_DELAYS);
            if (delay.isPresent() && !decision.action().isOnNode()) {
                return stall(
                        Kind.REPLACEMENTS_CANNOT_START,
                        "Pod " + decision.podName() + " is not replaced yet: "
                                + delay.get().message() + ".");
            }
            if (decision.blockedBy().equals(Optional.of(Reason.PDB_BLOCKED))) {
                return stall(
                        Kind.PDB_BLOCKED,
                        "A PodDisruptionBudget refuses the eviction of " + decision.podName()
                                + ", so Fusebox keeps asking. Check that it has"
                                + " unhealthyPodEvictionPolicy AlwaysAllow, and that no other one selects the pod.");
            }
        }
        boolean enforces = spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE;
        return StuckPods.stall(
                        group.state().unreplaced(),
                        enforces ? decisions : List.of(),
                        cluster::lease,
                        cluster.now().wall())
                .or(group.planner().replacements::stall)
                .or(() -> ofNodeActions(spec, cluster));
    }

    private static Optional<Stall> ofNodeActions(GroupSpec spec, ClusterView cluster) {
        RemediationPolicy policy = spec.remediation();
        if (policy.mode() == RemediationPolicy.Mode.ENFORCE
                && policy.nodeAction() != RemediationPolicy.NodeAction.NONE
                && !cluster.figures().grants().allowsOnSilentNodes(spec, Action.Kind.onNodes(spec))) {
            return stall(
                    Kind.RIGHTS_MISSING, "No node is repaired: " + Reason.NODE_ACTIONS_NOT_ALLOWED.message() + ".");
        }
        return Optional.empty();
    }

    private static Optional<Stall> stall(Kind kind, String message) {
        return Optional.of(new Stall(kind, message));
    }
}
