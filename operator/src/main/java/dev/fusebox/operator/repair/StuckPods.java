package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.rules.Action;
import dev.fusebox.operator.rules.Decision;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Reason;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Warns when a group waits for the replacement of a pod that cannot finish terminating. A pod on a dead node stays
 * Terminating, because no kubelet confirms its end, and many controllers create no replacement until it is gone. The
 * warning is a stall: the group's condition {@code Stalled}, with a message that tells a person what to do. Pure.
 */
final class StuckPods {
    /**
     * How long after a pod's deletion its controller may take to replace it before a warning is due. A Job backs off
     * for 10 s after one failure, and for 20 s after two.
     */
    private static final long REPLACEMENT_SECONDS = 30;

    /** Time past the deletion deadline after which a pod is stuck, whatever its node's Lease says. */
    private static final long OVERDUE_SECONDS = 300;

    /** The obstacles to a forced deletion that end without a person, and so are no reason for a warning. */
    private static final Set<Reason> DELAYS = Set.of(
            Reason.WITHIN_FENCE_TIME,
            Reason.WITHIN_PATIENCE,
            Reason.NODE_STILL_READY,
            Reason.TOO_SOON,
            Reason.WARMING_UP);

    private StuckPods() {}

    /**
     * Returns the stall for the first pod that is stuck. A pod is stuck when its node's Lease has expired, its
     * replacement is late, and Fusebox is not about to delete it by force. It is also stuck, on any node, when it is
     * long past its deletion deadline.
     *
     * @param unreplaced terminating pods whose replacements the group lacks
     * @param decisions the planned repairs; empty unless the mode is Enforce
     * @param leases the state of each node's Lease, by the node's name
     */
    static Optional<Stall> stall(
            List<PodFact> unreplaced, List<Decision> decisions, Function<String, Lease> leases, Instant now) {
        return unreplaced.stream()
                .filter(pod -> leases.apply(pod.node()) == Lease.EXPIRED && isReplacementLate(pod, now))
                .filter(pod -> isOverdue(pod, now)
                        || forcedDeletion(pod, decisions)
                                .filter(StuckPods::isComing)
                                .isEmpty())
                .map(pod -> onDeadNode(pod, forcedDeletion(pod, decisions)))
                .findFirst()
                .or(() -> unreplaced.stream()
                        .filter(pod -> isOverdue(pod, now))
                        .map(StuckPods::overdue)
                        .findFirst())
                .map(message -> new Stall(Stall.Kind.REPLACEMENTS_CANNOT_START, message));
    }

    private static Optional<Decision> forcedDeletion(PodFact pod, List<Decision> decisions) {
        return decisions.stream()
                .filter(decision ->
                        decision.podUid().equals(pod.uid()) && decision.action().kind() == Action.Kind.FORCE_DELETE)
                .findFirst();
    }

    private static boolean isComing(Decision decision) {
        return decision.blockedBy().map(DELAYS::contains).orElse(true);
    }

    private static boolean isReplacementLate(PodFact pod, Instant now) {
        return pod.command().deletion().stream()
                .map(deletion -> deletion.deadline().minusSeconds(deletion.graceSeconds()))
                .noneMatch(requested -> now.isBefore(requested.plusSeconds(REPLACEMENT_SECONDS)));
    }

    private static boolean isOverdue(PodFact pod, Instant now) {
        return pod.command().deletion().stream()
                .anyMatch(deletion -> !now.isBefore(deletion.deadline().plusSeconds(OVERDUE_SECONDS)));
    }

    private static String onDeadNode(PodFact pod, Optional<Decision> forced) {
        String settings =
                pod.command().supervised() ? "replace and mode Enforce" : "forceDelete, mode Enforce and a podAction";
        String byFusebox = forced.map(StuckPods::obstacle)
                .orElse("With spec.remediation." + settings + ", Fusebox removes such a pod itself");
        return "Pod " + pod.name() + " is terminating on node " + pod.node() + ", which does not answer. "
                + notReplaced(pod) + " Power the node off, then delete the Node, or taint it with"
                + " node.kubernetes.io/out-of-service. " + byFusebox + ".";
    }

    private static String obstacle(Decision forced) {
        return "Neither forceDelete nor replace has removed the pod: "
                + forced.blockedBy().map(Reason::message).orElse("check its finalizers");
    }

    private static String overdue(PodFact pod) {
        return "Pod " + pod.name() + " is still terminating on node " + pod.node() + ", long after its grace period. "
                + notReplaced(pod) + " Check the pod's events and finalizers, and the node's kubelet.";
    }

    private static String notReplaced(PodFact pod) {
        return pod.owner().present()
                ? pod.owner().kind() + " " + pod.owner().name() + " has not replaced it, and may wait until it is gone."
                : "It has no controller that would replace it.";
    }
}
