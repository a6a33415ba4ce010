package dev.fusebox.operator.status;

/** The public reasons of problems that no condition has. docs/reference/status.md shows their comments. */
final class ProblemReason {
    /** Error or Warning: the group is Ready, but has fewer healthy members than it should. */
    static final String INCOMPLETE = "Incomplete";
    /** Error: the condition MembersInjected has the reason MembersMissing. */
    static final String MEMBERS_NOT_JOINED = "MembersNotJoined";
    /** Error: a pod has the label {@code fusebox.dev/run}, but no wrapped command. */
    static final String COMMAND_NOT_WRAPPED = "CommandNotWrapped";
    /** Error: {@code fusebox-run} is in a container without devices, and another one has some. */
    static final String DEVICE_CONTAINER_NOT_WRAPPED = "DeviceContainerNotWrapped";
    /** Warning: another container than the application's has the devices. */
    static final String DEVICE_CONTAINER_NOT_WATCHED = "DeviceContainerNotWatched";
    /** Warning: no annotation names a container, so the label has wrapped the first of several. */
    static final String CONTAINER_GUESSED = "ContainerGuessed";
    /** Error: commands with the label {@code fusebox.dev/run} run without Fusebox's restarts. */
    static final String STEPPED_ASIDE = "SteppedAside";
    /** Warning: only some commands run under {@code fusebox-run}. */
    static final String PARTLY_WRAPPED = "PartlyWrapped";
    /** Error: the pods' readiness cannot follow their group, although the profile asks for that. */
    static final String READINESS_NOT_APPLIED = "ReadinessNotApplied";
    /** Error or Warning: the workload's own policy tolerates fewer than 25 replacements of a pod. */
    static final String ENDS_AT_REPLACEMENT = "EndsAtReplacement";
    /** Error or Warning: {@code remediation.replace} may be unable to replace or move a pod. */
    static final String PODS_NOT_REPLACEABLE = "PodsNotReplaceable";
    /** Error or Warning: the spec asks for a repair that the named rule would block. */
    static final String REPAIR_NOT_APPLIED = "RepairNotApplied";
    /** Warning: a liveness probe can kill a container while its command restarts. */
    static final String LIVENESS_PROBE = "LivenessProbe";
    /** Warning: restarts in place count against the Job's {@code backoffLimit}. */
    static final String RESTARTS_COUNTED = "RestartsCounted";
    /** Warning: the group asks for restarts in place, but a pod lacks the rule for them. */
    static final String NO_RESTART_RULE = "NoRestartRule";
    /** Warning: the agent makes a Guaranteed pod Burstable. */
    static final String LOWER_QOS_CLASS = "LowerQosClass";
    /** Error: {@code fusebox-run} has left out a part of {@code fusebox.dev/run-options}. */
    static final String OPTION_IGNORED = "OptionIgnored";
    /** Warning: a setting has no effect in this group. */
    static final String SETTING_IGNORED = "SettingIgnored";
    /** Warning: Fusebox cannot see what all ranks do, so {@code burnWhenLifelessAfterSeconds} can miss hangs. */
    static final String HANGS_NOT_RESTARTED = "HangsNotRestarted";
    /** Warning: a pause has outlasted the limit for a lifeless job, but a member seems alive or does not report. */
    static final String RESTART_HELD_BACK = "RestartHeldBack";

    private ProblemReason() {}
}
