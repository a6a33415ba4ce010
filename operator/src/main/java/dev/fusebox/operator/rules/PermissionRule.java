package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import java.util.List;

/** The owners of the group, the pod and the node allow the action, and no other tool or person works there. */
final class PermissionRule {
    private PermissionRule() {}

    static List<Reason> against(RepairSituation now) {
        PodFact pod = now.pod();
        Action.Kind kind = now.action().kind();
        Limits.Cluster cluster = now.cluster();
        boolean removesPod = kind == Action.Kind.EVICT || kind == Action.Kind.DELETE;
        boolean markOnly = kind == Action.Kind.NONE
                && !now.onNode()
                && MarkSituation.isAskedFor(now.spec(), pod)
                && now.policy().podAction() == RemediationPolicy.PodAction.MARK_UNREADY;
        Obstacles found = ofGroup(now, kind != Action.Kind.NONE || markOnly);
        found.add(Reason.MARK_ONLY, markOnly);
        found.add(
                Reason.NODE_ACTIONS_NOT_ALLOWED,
                now.onNode() && !cluster.grants().allowsOnSilentNodes(now.spec(), kind));
        found.add(Reason.POD_EXCLUDED, pod.excluded());
        found.add(Reason.POD_ENDING, !now.onNode() && !pod.live() && !now.isForced());
        found.add(Reason.OWNER_RESTARTS_GROUP, pod.owner().restartsItsOwnGroup() && !now.isNodeSilent());
        found.add(
                Reason.NOBODY_REPLACES_IT,
                (removesPod || now.mayStrand()) && pod.owner().uid().isEmpty());
        found.add(Reason.NODE_UNKNOWN, now.node().isEmpty());
        now.node().ifPresent(node -> {
            found.add(Reason.NODE_EXCLUDED, node.excluded());
            found.add(Reason.CONTROL_PLANE_NODE, node.controlPlane() && (now.onNode() || cluster.hasWorkers()));
            found.add(Reason.NODE_MAINTENANCE, node.maintenance());
            // A node with Fusebox's own mark may still lack its remediation object.
            boolean taken = node.marker().isEmpty() ? node.unschedulable() : kind != Action.Kind.REMEDIATION_TEMPLATE;
            found.add(Reason.ALREADY_CORDONED, now.onNode() && taken);
        });
        if (removesPod && now.isKubeletSilent()) {
            // When no new pod can follow, a removal would only end the old one once its node is back.
            boolean freesName = now.policy().forceDelete()
                    || now.policy().nodeAction() == RemediationPolicy.NodeAction.REMEDIATION_TEMPLATE;
            found.add(Reason.NEEDS_FORCE_DELETE, pod.owner().kind().equals("StatefulSet") && !freesName);
            found.add(Reason.POD_BOUND_TO_NODE, pod.owner().isDaemonSet());
        }
        found.add(
                Reason.RESTART_MAY_STRAND,
                now.mayStrand() && cluster.grants().withholds(now.spec(), Action.Kind.EVICT));
        return found.all();
    }

    /** Begins the checks of a repair or a replacement with what the group's owner allows. */
    static Obstacles ofGroup(Situation now, boolean configured) {
        Obstacles found = new Obstacles();
        found.add(Reason.MODE_OBSERVE, now.policy().mode() == RemediationPolicy.Mode.OBSERVE);
        found.add(Reason.PAUSED, !now.policy().pauseRequests().isEmpty());
        found.add(Reason.NO_ACTION_CONFIGURED, !configured || !now.spec().selects(now.pod()));
        return found;
    }
}
