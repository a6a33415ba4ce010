package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.RemediationView.Stall.Kind;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.model.Stalls.Source;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Finds the reasons why the repairs of a group need a person. Pure. */
final class RepairStalls {
    /** After this time, a repair that is still wanted and not made stalls the group. */
    static final long BLOCKED_SECONDS = 600;

    private RepairStalls() {}

    static Stalls of(RepairPlanner.Group group, List<Decision> decisions, ClusterView cluster) {
        GroupSpec spec = group.spec();
        Instant now = cluster.now().wall();
        List<Decision> enforced = spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE ? decisions : List.of();
        return Stalls.NONE
                .with(Source.MANUAL_REFORM, () -> ofReform(group))
                .with(Source.BUDGET, () -> ofBudget(group, now))
                .with(Source.BLOCKED_ACTION, () -> ofDecisions(enforced))
                .with(
                        Source.STUCK_POD,
                        () -> StuckPods.stall(group.state().unreplaced(), enforced, cluster::lease, now))
                .with(Source.NODE_GRANT, () -> ofNodeActions(spec, cluster))
                .with(
                        Source.BLOCKED_REPAIR,
                        () -> group.planner().blockedForLong(cluster.now()).flatMap(RepairStalls::ofBlocked));
    }

    private static Optional<Stall> ofBlocked(Decision decision) {
        Action action = decision.action();
        String object = action.isOnNode() ? "node " + action.node() : "pod " + decision.podName();
        return decision.blockedBy()
                .flatMap(reason -> stall(
                        Kind.REPAIR_BLOCKED,
                        "The repair of " + object + " has been blocked for ten minutes (" + reason.text() + "): "
                                + reason.message() + ". Fusebox repairs it as soon as the rules allow that."));
    }

    private static Optional<Stall> ofReform(RepairPlanner.Group group) {
        String message = "The fuse burnt, and reform is Manual. Find the cause, then give the annotation "
                + GroupSpec.RESUME + " a new value.";
        return group.awaitsResume() ? stall(Kind.REFORM_MANUAL, message) : Optional.empty();
    }

    private static Optional<Stall> ofBudget(RepairPlanner.Group group, Instant now) {
        GroupSpec spec = group.spec();
        return group.planner()
                .history()
                .filter(stored -> stored.current(spec, now).isLatched(spec.remediation()))
                .map(spent -> new Stall(
                        Kind.BUDGET_EXHAUSTED, "No repair is made: " + Reason.BUDGET_EXHAUSTED.message() + "."));
    }

    private static Optional<Stall> ofDecisions(List<Decision> decisions) {
        for (Decision decision : decisions) {
            Optional<Reason> delay = decision.blockedBy()
                    .filter(reason -> reason == Reason.BACKING_OFF || reason == Reason.BUDGET_DELAYS);
            if (delay.isPresent() && !decision.action().isOnNode()) {
                return stall(
                        Kind.REPLACEMENTS_CANNOT_START,
                        "Pod " + decision.podName() + " is not replaced yet: "
                                + delay.get().message() + ".");
            }
            boolean refused = decision.blockedBy().equals(Optional.of(Reason.PDB_BLOCKED));
            if (refused && decision.action().kind() == Action.Kind.RESTART) {
                return stall(
                        Kind.PDB_BLOCKED,
                        "A PodDisruptionBudget allows no restart of " + decision.podName()
                                + ", which Kubernetes shows as ready, so Fusebox keeps asking. Check the budget, and"
                                + " let the pod's readiness probe fail when its application does.");
            }
            if (refused) {
                return stall(
                        Kind.PDB_BLOCKED,
                        "A PodDisruptionBudget refuses the eviction of " + decision.podName()
                                + ", so Fusebox keeps asking. Check that it has"
                                + " unhealthyPodEvictionPolicy AlwaysAllow, and that no other one selects the pod.");
            }
        }
        return Optional.empty();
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
