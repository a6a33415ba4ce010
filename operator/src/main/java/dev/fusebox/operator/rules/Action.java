package dev.fusebox.operator.rules;

import dev.fusebox.operator.facts.GroupSpec;

/**
 * What the operator does to exactly one object.
 *
 * @param object the name of the pod or node
 * @param uid the only object that may be touched; one of the same name with another UID is a different one
 * @param node the pod's node, or the node itself
 */
public record Action(Kind kind, String object, String uid, String node) {
    /** The values of podAction and nodeAction, and the action of forceDelete. */
    public enum Kind {
        NONE,
        MARK_UNREADY,
        RESTART,
        EVICT,
        DELETE,
        FORCE_DELETE,
        CORDON,
        TAINT,
        REMEDIATION_TEMPLATE;

        /** Returns the kind that nodeAction names. */
        public static Kind onNodes(GroupSpec spec) {
            return valueOf(spec.remediation().nodeAction().name());
        }
    }

    /** Returns the kind as the spec, events and metrics write it. */
    public String name() {
        return Reason.camelCase(kind.name());
    }

    /** Returns whether the object is a node. */
    public boolean isOnNode() {
        return kind.compareTo(Kind.CORDON) >= 0;
    }
}
