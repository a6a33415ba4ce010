package dev.fusebox.operator.rules;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import java.util.List;

/**
 * All that can forbid a {@link Removal}. A job that waits for a pod does no work, and the barrier keeps the old command
 * and the new one apart. So the guards for servers that still serve do not apply: quorum, breaker and maintenance.
 */
public final class ReplaceRule {
    private static final int ROUNDS_WITHOUT_PAUSE = 2;
    private static final int LONGEST_PAUSE_SECONDS = 3_600;

    private ReplaceRule() {}

    /** Returns those of a group's {@link Limits} that leave it no action: none, if it can still replace pods. */
    public static List<Reason> bindingLimits(RemediationPolicy policy, List<Reason> limits) {
        return policy.replace() ? List.of() : limits;
    }

    static List<Reason> against(ReplacementSituation now) {
        Obstacles found = PermissionRule.ofGroup(now, now.policy().replace());
        PodFact pod = now.pod();
        Removal removal = now.removal();
        found.add(Reason.POD_EXCLUDED, pod.excluded());
        found.add(Reason.NOBODY_REPLACES_IT, pod.owner().uid().isEmpty() && !pod.ending());
        found.add(Reason.NODE_UNKNOWN, now.node().isEmpty() != (removal.ground() == Removal.Ground.DELETED_NODE));
        found.add(Reason.NODE_EXCLUDED, now.node().filter(NodeFact::excluded).isPresent());
        removal.obstacles().forEach(reason -> found.add(reason, true));
        if (removal.isMove()) {
            now.node().ifPresent(node -> checkMove(now, node, found));
        } else if (!now.replacesLostPod()) {
            found.add(Reason.POD_ENDING, !pod.live());
        } else {
            boolean open = now.node().filter(NodeFact::takesPods).isPresent();
            found.add(Reason.NODE_STILL_READY, removal.ground() == Removal.Ground.SILENT_NODE && open);
            found.add(Reason.BACKING_OFF, backsOff(now, removal.id()));
        }
        return found.all();
    }

    private static void checkMove(Situation now, NodeFact node, Obstacles found) {
        Limits.Cluster cluster = now.cluster();
        if (now.onNode()) {
            found.add(
                    Reason.NODE_ACTIONS_NOT_ALLOWED,
                    !cluster.grants().allowsOnLiveNodes(now.spec(), Action.Kind.TAINT));
            found.add(Reason.CONTROL_PLANE_NODE, node.controlPlane());
            found.add(Reason.ALREADY_CORDONED, !node.marker().isEmpty() || node.tainted());
            found.add(Reason.NODE_PACING, cluster.heldAlive() >= cluster.tenth());
        } else {
            found.add(Reason.POD_ENDING, !now.pod().live());
            found.add(Reason.NODE_STILL_READY, !node.tainted());
        }
    }

    /** The third replacement in a row comes four minutes after the second, and each further pause is twice as long. */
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
