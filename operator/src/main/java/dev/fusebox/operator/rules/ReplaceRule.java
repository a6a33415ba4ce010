package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import java.util.List;

/**
 * Checks whether Fusebox may remove a job's pod to get a new one, as {@code spec.remediation.replace} asks, and whether
 * it may first taint the node that the pod shall leave. The reason for the {@link Removal} is decided elsewhere. Pure.
 *
 * <p>These checks are fewer than those for the repair of a service, which may still be serving. A job that waits for a
 * pod does no work, and its new commands start only once the old ones must have ended. So a removal does not wait for a
 * quorum of peers, for the end of many simultaneous failures, or for a node's maintenance.
 */
public final class ReplaceRule {
    /** How many replacements in a row a lost pod gets before the back-off begins. */
    public static final int ROUNDS_WITHOUT_PAUSE = 2;

    private static final int LONGEST_PAUSE_SECONDS = 3_600;

    private ReplaceRule() {}

    /**
     * Returns those of a group's reached {@link Limits} that leave it no action at all. When the group replaces pods,
     * there are none, because the limits do not apply to replacements.
     */
    public static List<Reason> bindingLimits(RemediationPolicy policy, List<Reason> limits) {
        return policy.replace() ? List.of() : limits;
    }

    /** Returns all reasons against the action, in the order of their checks; empty if these rules allow it. */
    static List<Reason> against(ReplacementSituation now) {
        Obstacles found = PermissionRule.ofGroup(now, now.policy().replace());
        PodFact pod = now.pod();
        Removal removal = now.removal();
        found.add(Reason.POD_EXCLUDED, pod.excluded());
        found.add(Reason.NOBODY_REPLACES_IT, pod.owner().uid().isEmpty() && !pod.ending());
        // The Node must be absent exactly when its deletion is the reason. Otherwise its opt-out cannot be checked, or
        // the reason no longer holds.
        found.add(Reason.NODE_UNKNOWN, now.node().isEmpty() != (removal.ground() == Removal.Ground.DELETED_NODE));
        found.add(Reason.NODE_EXCLUDED, now.node().filter(NodeFact::excluded).isPresent());
        removal.obstacles().forEach(reason -> found.add(reason, true));
        if (removal.isMove()) {
            now.node().ifPresent(node -> checkMove(now, node, found));
        } else if (!now.replacesLostPod()) {
            found.add(Reason.POD_ENDING, !pod.live());
        } else {
            // When a silent node still takes pods, the removal waits, because the new pod could land there again. A
            // server's pod has no successor before its forced deletion, so it is evicted at once: that takes it out of
            // its Service, and lets the replica's other pods end in the meantime.
            boolean open = now.node().filter(NodeFact::takesPods).isPresent();
            boolean bringsNewPod = pod.ending() || !now.spec().mayRecreateReplicaOf(pod);
            found.add(Reason.NODE_STILL_READY, removal.ground() == Removal.Ground.SILENT_NODE && open && bringsNewPod);
            found.add(Reason.BACKING_OFF, backsOff(now, removal.id()));
        }
        return found.all();
    }

    /**
     * Checks one of the two actions that move a pod to another node. The taint needs the administrator's permission,
     * and must fit the {@link NodeQuota}. The eviction waits until the node is closed, because the new pod could
     * otherwise land there again.
     */
    private static void checkMove(ReplacementSituation now, NodeFact node, Obstacles found) {
        Limits.Cluster cluster = now.cluster();
        if (now.onNode()) {
            found.add(
                    Reason.NODE_ACTIONS_NOT_ALLOWED,
                    !cluster.grants().allowsOnLiveNodes(now.spec(), Action.Kind.TAINT));
            found.add(Reason.CONTROL_PLANE_NODE, node.controlPlane());
            found.add(Reason.ALREADY_CORDONED, !node.marker().isEmpty() || node.tainted());
            found.add(Reason.NODE_PACING, !now.fitsQuota());
        } else {
            found.add(Reason.POD_ENDING, !now.pod().live());
            found.add(Reason.NODE_STILL_READY, !node.isClosedTo(now.pod()));
        }
    }

    /**
     * Returns whether the replacement of a lost pod has to wait, because the last ones for the same place in the
     * workload (rank) have not helped. The third in a row comes four minutes after the second, and each further pause
     * is twice as long, up to an hour. When the last recorded replacement is that of this very pod, it is only being
     * continued, and does not wait.
     */
    private static boolean backsOff(Situation now, RemovalId id) {
        long pauseSeconds = (long) Math.min(LONGEST_PAUSE_SECONDS, Math.scalb(30.0, id.round()));
        return id.round() > ROUNDS_WITHOUT_PAUSE
                && now.history()
                        .map(stored -> stored.current(now.spec(), now.now()))
                        .flatMap(history -> history.latest(RemovalId.Kind.REPLACE, id.rank(), now.now()))
                        .filter(last -> !last.uid().equals(now.pod().uid()))
                        .filter(last -> now.now().isBefore(last.at().plusSeconds(pauseSeconds)))
                        .isPresent();
    }
}
