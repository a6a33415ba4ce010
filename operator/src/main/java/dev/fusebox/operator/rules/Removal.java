package dev.fusebox.operator.rules;

import java.util.List;

/**
 * Why remediation.replace calls for a new pod.
 *
 * @param obstacles why the pod has to stay for now, such as evidence that is still missing
 */
public record Removal(Ground ground, RemovalId id, List<Reason> obstacles) {
    /** The names are public: a metric shows those of a move, and a node's mark stores them. */
    public enum Ground {
        SILENT_NODE("the job waits for %s, whose node does not renew its Lease"),
        DELETED_NODE("the job waits for %s, whose Node is deleted"),
        UNKILLABLE("the job waits for %s, whose command cannot be killed"),
        NO_ANSWER("the job waits for %s, which has not answered its peers for 30 s"),
        LIFELESS_RESTART(
                "the job has shown no sign of life since its command restart, so %s may hold leftovers of the last start"),
        NO_OPERATOR("the job waits for %s, which has not reached the operator for 30 s"),
        RESTART_FAILED("%s has caused another failure after a command restart"),
        CLOSED_NODE("%s has caused a failure on a node that takes no new pods"),
        REPEATED_FAILURE("%s is the second pod in a row to cause failures on this node"),
        UNHEALTHY_DEVICE("%s alone has caused a failure, and one of its devices is unhealthy"),
        NODE_CONDITION("%s alone has caused a failure, and its node has one of the nodeConditions");

        private final String evidence;

        Ground(String evidence) {
            this.evidence = evidence;
        }

        /** Returns the evidence against that pod, for users. */
        public String about(String pod) {
            return evidence.replace("%s", pod);
        }

        /** Returns whether a pod that is lost on this ground has a kubelet that answers. */
        public boolean isOnLiveNode() {
            return this != SILENT_NODE && this != DELETED_NODE;
        }

        /** Returns the name in metrics and marks. */
        public String text() {
            return Reason.camelCase(name());
        }
    }

    /** Returns whether the evidence is complete. The pod's command may still need time to end. */
    public boolean isConfirmed() {
        return obstacles.stream().allMatch(Reason.WITHIN_FENCE_TIME::equals);
    }

    /** Returns whether the pod leaves a bad node. */
    public boolean isMove() {
        return id.kind() == RemovalId.Kind.MOVE;
    }
}
