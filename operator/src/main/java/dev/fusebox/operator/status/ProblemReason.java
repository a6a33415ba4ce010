package dev.fusebox.operator.status;

/** The reasons of problems that no condition has, as docs/reference/status.md lists them. They are public. */
final class ProblemReason {
    static final String INCOMPLETE = "Incomplete";
    static final String MEMBERS_NOT_JOINED = "MembersNotJoined";
    static final String COMMAND_NOT_WRAPPED = "CommandNotWrapped";
    static final String DEVICE_CONTAINER_NOT_WRAPPED = "DeviceContainerNotWrapped";
    static final String DEVICE_CONTAINER_NOT_WATCHED = "DeviceContainerNotWatched";
    static final String CONTAINER_GUESSED = "ContainerGuessed";
    static final String STEPPED_ASIDE = "SteppedAside";
    static final String PARTLY_WRAPPED = "PartlyWrapped";
    static final String READINESS_NOT_APPLIED = "ReadinessNotApplied";
    static final String ENDS_AT_REPLACEMENT = "EndsAtReplacement";
    static final String PODS_NOT_REPLACEABLE = "PodsNotReplaceable";
    static final String REPAIR_NOT_APPLIED = "RepairNotApplied";
    static final String LIVENESS_PROBE = "LivenessProbe";
    static final String RESTARTS_COUNTED = "RestartsCounted";
    static final String NO_RESTART_RULE = "NoRestartRule";
    static final String LOWER_QOS_CLASS = "LowerQosClass";
    static final String OPTION_IGNORED = "OptionIgnored";
    static final String SETTING_IGNORED = "SettingIgnored";
    static final String HANGS_NOT_RESTARTED = "HangsNotRestarted";
    static final String RESTART_HELD_BACK = "RestartHeldBack";

    private ProblemReason() {}
}
