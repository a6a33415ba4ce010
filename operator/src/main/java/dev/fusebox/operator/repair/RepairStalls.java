package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.health.model.RemediationView.Stall.Kind;
import dev.fusebox.operator.health.model.Stalls;
import dev.fusebox.operator.health.model.Stalls.Source;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Finds out why a FailureGroup cannot be repaired without a person, and words the message that tells the user what to
 * do. Such a reason is called a stall, and sets the group's condition Stalled. Examples are a repair for which the
 * budget is used up, a PodDisruptionBudget that refuses an eviction, and a repair that has been blocked for ten minutes. Pure.
 */
final class RepairStalls {
    /** When a repair is wanted and still blocked after this time, the group is stalled. */
    private static final long BLOCKED_SECONDS = 600;

    /** A frozen pod's readiness probe fails within this time. If it still passes, a person must check the agent. */
    private static final long SILENT_AGENT_SECONDS = 120;

    private RepairStalls() {}

    /**
     * Returns the stall that takes precedence among those found here. Unless the group's mode is Enforce, the decisions
     * are ignored, because no action would be carried out anyway.
     *
     * @param decisions the actions that the planner considers, each with its obstacle
     */
    static Stalls of(RepairPlanner.Group group, List<Decision> decisions, ClusterView cluster) {
        GroupSpec spec = group.spec();
        Instant now = cluster.now().wall();
        boolean enforces = spec.remediation().mode() == RemediationPolicy.Mode.ENFORCE;
        List<Decision> enforced = enforces ? decisions : List.of();
        return Stalls.NONE
                .with(Source.MANUAL_REFORM, () -> ofReform(group))
                .with(Source.BUDGET, () -> ofBudget(group).filter(_ -> enforces))
                .with(Source.BLOCKED_ACTION, () -> ofDecisions(enforced))
                .with(
                        Source.STUCK_POD,
                        () -> StuckPods.stall(group.state().unreplaced(), enforced, cluster::lease, now))
                .with(Source.NODE_GRANT, () -> ofNodeActions(spec, cluster))
                .with(
                        Source.BLOCKED_REPAIR,
                        () -> group.planner().blockedForLong(cluster.now()).flatMap(RepairStalls::ofBlocked));
    }

    /** Returns for how long that obstacle may hold back a repair that is wanted, before the group needs a person. */
    static long secondsUntilStall(Reason obstacle) {
        return switch (obstacle) {
            case SERVER_STILL_ANSWERS -> SILENT_AGENT_SECONDS;
            case ANSWERS_LATE -> Long.MAX_VALUE;
            default -> BLOCKED_SECONDS;
        };
    }

    private static Optional<Stall> ofBlocked(Decision decision) {
        Action action = decision.action();
        String object =
                action.isOnNode() ? "node " + action.node() : "pod " + decision.podName() + " on node " + action.node();
        return decision.blockedBy()
                .flatMap(reason -> stall(
                        Kind.REPAIR_BLOCKED,
                        "The repair of " + object + " has been blocked for "
                                + (reason == Reason.SERVER_STILL_ANSWERS ? "two" : "ten") + " minutes (" + reason.text()
                                + "): " + reason.message() + ". Fusebox repairs it as soon as the rules allow that."));
    }

    /** Returns a stall when a failure has stopped the group, and its spec leaves the restart to a person. */
    private static Optional<Stall> ofReform(RepairPlanner.Group group) {
        String message = "The fuse burnt, and reform is Manual. Find the cause, then give the annotation "
                + GroupSpec.RESUME + " a new value.";
        return group.awaitsResume() ? stall(Kind.REFORM_MANUAL, message) : Optional.empty();
    }

    /**
     * Returns a stall when a member needs a repair, and {@code maxActions} is used up. Repairs then go on only after a
     * person has given the resume annotation a new value.
     */
    private static Optional<Stall> ofBudget(RepairPlanner.Group group) {
        return stall(Kind.BUDGET_EXHAUSTED, "No repair is made: " + Reason.BUDGET_EXHAUSTED.message() + ".")
                .filter(_ -> group.planner().awaitsBudget());
    }

    /**
     * Returns a stall when a back-off or the budget of repairs delays a pod's replacement, a repair has not helped, or a
     * PodDisruptionBudget refuses an action. These are reported without waiting for {@link #BLOCKED_SECONDS}.
     */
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
            if (decision.blockedBy().equals(Optional.of(Reason.REPAIR_DID_NOT_HELP))) {
                String node = decision.action().node();
                return stall(
                        Kind.REPLACEMENTS_CANNOT_START,
                        "Pod " + decision.podName() + " does not answer on node " + node
                                + ", as its predecessor there did not, so Fusebox removes no further pod. Check that node's pod"
                                + " network, or run kubectl cordon " + node + " and delete the pod.");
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

    /**
     * Returns a stall when the mode is Enforce, and the spec has a {@code nodeAction} that the administrator does not
     * allow in the group's namespace. It is reported before any node has failed.
     */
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
