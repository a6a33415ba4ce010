package dev.fusebox.operator.workload;

/** The public reasons of events on a workload. docs/reference/profiles.md shows their comments. */
public final class WorkloadReason {
    /** Normal: the operator has created a FailureGroup for the workload. */
    public static final String GROUP_CREATED = "GroupCreated";

    /** Warning: the labels ask for a group, and the message says why there is none. */
    public static final String GROUP_NOT_CREATED = "GroupNotCreated";

    /** Warning: the operator cannot update or remove a created group, and the message says why. */
    public static final String GROUP_NOT_UPDATED = "GroupNotUpdated";

    /** Warning: labelled pods do not all run together with the group's. */
    public static final String PODS_LEFT_OUT = "PodsLeftOut";

    /** Warning: another group selects pods of the created one. */
    public static final String GROUPS_OVERLAP = "GroupsOverlap";

    /** Warning: readiness could deadlock, or only the namespace's label asks for it. */
    public static final String READINESS_NOT_APPLIED = "ReadinessNotApplied";

    /** Warning: an existing group keeps the readiness that it got from its namespace's label. */
    public static final String READINESS_INHERITED = "ReadinessInherited";

    /** Warning: the namespace lacks the grant for unattended. */
    public static final String UNATTENDED_NOT_APPLIED = "UnattendedNotApplied";

    /** Warning: the workload's own policy can end it when Fusebox replaces its pods. */
    public static final String ENDS_AT_REPLACEMENT = "EndsAtReplacement";

    /** Warning: a lost pod may get no replacement, or one on the same node. */
    public static final String PODS_NOT_REPLACEABLE = "PodsNotReplaceable";

    private WorkloadReason() {}
}
