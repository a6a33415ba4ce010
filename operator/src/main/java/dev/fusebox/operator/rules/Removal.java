package dev.fusebox.operator.rules;

import java.util.List;

/**
 * Why remediation.replace calls for a new pod.
 *
 * @param doubts what the evidence still lacks
 */
public record Removal(Ground ground, RemovalId id, List<Reason> doubts) {
    /** The names are public: a metric shows those of a move, and a node's mark stores them. */
    public enum Ground {
        SILENT_NODE("the job waits for %s, whose node does not renew its Lease"),
        DELETED_NODE("the job waits for %s, whose Node is deleted"),
        UNKILLABLE("the job waits for %s, whose command cannot be killed"),
        NO_ANSWER("the job waits for %s, which has not answered its peers for 30 s"),
        LIFELESS_RESTART(
                "the job has shown no sign of life since its restart in place, so %s may hold leftovers of the last start"),
        REPEATED_FAILURE("%s has caused a failure, the second on this node within six hours"),
        UNHEALTHY_DEVICE("%s alone has caused a failure, and one of its devices is unhealthy"),
        NODE_CONDITION("%s alone has caused a failure, and its node has one of the nodeConditions"),
        TAINTED_NODE("%s alone has caused a failure on a node that Fusebox holds as bad");

        private final String evidence;

        Ground(String evidence) {
            this.evidence = evidence;
        }

        /** Returns the evidence against that pod, for users. */
        public String about(String pod) {
            return evidence.replace("%s", pod);
        }

        /** Returns the name in metrics and marks. */
        public String text() {
            return Reason.camelCase(name());
        }
    }

    /** Returns whether the pod leaves a bad node. */
    public boolean isMove() {
        return id.kind() == RemovalId.Kind.MOVE;
    }
}
