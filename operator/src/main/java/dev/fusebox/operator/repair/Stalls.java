package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.Fuse;
import dev.fusebox.operator.health.RemediationView.Stall;
import dev.fusebox.operator.health.RemediationView.Stall.Kind;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the first reason why a group needs a person. Pure. */
final class Stalls {
    /** Owners that create no pod while the old one terminates; a Job only if it has a podFailurePolicy. */
    private static final Set<String> WAIT_FOR_TERMINATION = Set.of("StatefulSet", "Job");

    private Stalls() {}

    static Optional<Stall> of(RepairPlanner.Group group, List<Decision> decisions, ClusterView cluster) {
        GroupSpec spec = group.spec();
        RemediationPolicy policy = spec.remediation();
        if (group.state().fuse() == Fuse.BURNT && !spec.reformsAutomatically()) {
            return stall(
                    Kind.REFORM_MANUAL,
                    "The fuse burnt, and reform is Manual. Find the cause, then give the annotation " + GroupSpec.RESUME
                            + " a new value.");
        }
        if (group.planner()
                .history()
                .filter(stored -> stored.current(spec, cluster.now().wall()).exhausted())
                .isPresent()) {
            return stall(Kind.BUDGET_EXHAUSTED, "No repair is made: " + Reason.BUDGET_EXHAUSTED.message() + ".");
        }
        for (Decision decision : decisions) {
            if (decision.blockedBy().equals(Optional.of(Reason.PDB_BLOCKED))) {
                return stall(
                        Kind.PDB_BLOCKED,
                        "A PodDisruptionBudget refuses the eviction of " + decision.podName()
                                + ", so Fusebox keeps asking. Check that it has"
                                + " unhealthyPodEvictionPolicy AlwaysAllow, and that no other one selects the pod.");
            }
        }
        if (policy.mode() == RemediationPolicy.Mode.ENFORCE
                && policy.nodeAction() != RemediationPolicy.NodeAction.NONE
                && !cluster.figures().allowsNodeActions(spec.namespace())) {
            return stall(
                    Kind.RIGHTS_MISSING, "No node is repaired: " + Reason.NODE_ACTIONS_NOT_ALLOWED.message() + ".");
        }
        return group.pods().get().stream()
                .filter(pod -> pod.ending() && !pod.finished() && spec.selects(pod))
                .filter(pod -> WAIT_FOR_TERMINATION.contains(pod.owner().kind()))
                .filter(pod -> cluster.lease(pod.node()) == Lease.EXPIRED)
                .findFirst()
                .flatMap(pod -> stall(
                        Kind.REPLACEMENTS_CANNOT_START,
                        "Pod " + pod.name() + " is terminating on node " + pod.node() + ", which does not answer. "
                                + pod.owner().kind() + " " + pod.owner().name()
                                + " may not replace it until it is gone. Power the node off, then force-delete"
                                + " the pod, or taint the node with node.kubernetes.io/out-of-service."));
    }

    private static Optional<Stall> stall(Kind kind, String message) {
        return Optional.of(new Stall(kind, message));
    }
}
