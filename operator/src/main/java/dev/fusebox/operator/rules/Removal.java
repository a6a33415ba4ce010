package dev.fusebox.operator.rules;

import java.util.List;

/**
 * The reason why one pod of a job shall be removed, so that its controller creates a new one. Under
 * {@code spec.remediation.replace}, the rules for a job's recovery order that for a pod that is lost, or in which the
 * job keeps failing. {@link ReplaceRule} then checks whether it is allowed.
 *
 * @param ground what is wrong with the pod
 * @param id the kind of removal, and the name under which it is recorded
 * @param obstacles why the pod has to stay for now, such as evidence that is still missing
 */
public record Removal(Ground ground, RemovalId id, List<Reason> obstacles) {
    /**
     * What can be wrong with a pod, each with its sentence for users. The names must not change, because a metric shows
     * those of a move to another node, and an annotation on that node stores them.
     */
    public enum Ground {
        SILENT_NODE("the job waits for %s, whose node does not renew its Lease"),
        DELETED_NODE("the job waits for %s, whose Node is deleted"),
        UNKILLABLE("the job waits for %s, whose command cannot be killed"),
        NO_ANSWER("the job waits for %s, which has not answered its peers for 30 s"),
        LIFELESS_RESTART(
                "the job has shown no sign of life since its command restart, so %s may hold leftovers of the last start"),
        NO_OPERATOR("the job waits for %s, which has not reached the operator for 30 s"),
        RESTART_FAILED("%s has caused another failure after a command restart"),
        CLOSED_NODE("the job has failed, and %s is on a node that takes no new pods"),
        REPEATED_FAILURE("%s has failed on a node that has had failures before"),
        REFUSED_POD("the node did not admit or start %s"),
        UNHEALTHY_DEVICE("the job restarts, and a device of %s is unhealthy"),
        NODE_CONDITION("the job restarts, and the node of %s has one of the nodeConditions"),
        NODE_TAINT("the job restarts, and the node of %s is tainted as faulty or for removal"),
        DEGRADED_LINK("the job restarts, and %s has a degraded link"),
        SLOW_NODE("the job has lost more time to the node of %s than a restart costs");

        private final String evidence;

        Ground(String evidence) {
            this.evidence = evidence;
        }

        /** Returns the sentence for users about the pod with the given name. */
        public String about(String pod) {
            return evidence.replace("%s", pod);
        }

        /** Returns whether a pod that is lost for this reason is on a node whose kubelet still answers. */
        public boolean isOnLiveNode() {
            return this != SILENT_NODE && this != DELETED_NODE;
        }

        /** Returns whether the pod leaves a node that works, and is only avoided. */
        public boolean isForPace() {
            return this == DEGRADED_LINK || this == SLOW_NODE;
        }

        /** Returns the name in metrics and in a node's annotation, such as {@code RepeatedFailure}. */
        public String text() {
            return Reason.camelCase(name());
        }
    }

    /** Returns whether the evidence is complete, so that at most the wait for the end of the pod's command remains. */
    public boolean isConfirmed() {
        return obstacles.stream().allMatch(Reason.WITHIN_FENCE_TIME::equals);
    }

    /** Returns whether the pod's node is suspected, and must be closed first so that the new pod lands on another. */
    public boolean isMove() {
        return id.kind() == RemovalId.Kind.MOVE;
    }
}
