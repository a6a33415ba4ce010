package dev.fusebox.operator.status;

import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.rules.Reason;

/** Condition types and reasons, as docs/reference/status.md lists them. Stable: people and tools wait for them. */
final class ConditionReason {
    static final String READY = "Ready";
    static final String RECONCILING = "Reconciling";
    static final String STALLED = "Stalled";
    static final String MEMBERS_INJECTED = "MembersInjected";
    static final String FUSE_INTACT = "FuseIntact";
    static final String LINKS_HEALTHY = "LinksHealthy";
    static final String REMEDIATION_ALLOWED = "RemediationAllowed";
    static final String STORM_ACTIVE = "StormActive";
    static final String APPLICATION_PROGRESSING = "ApplicationProgressing";

    static final String GROUP_INTACT = "GroupIntact";
    static final String NO_PODS_SELECTED = "NoPodsSelected";
    static final String ENDED = "Ended";
    static final String SCHEDULING_GATED = "SchedulingGated";
    static final String TOO_FEW_MEMBERS = "TooFewMembers";
    static final String DEVICE_CONTAINER_FAILED = "DeviceContainerFailed";
    static final String MEMBERS_STARTING = "MembersStarting";
    static final String SCALED_TO_ZERO = "ScaledToZero";
    static final String FORMING = "Forming";
    static final String BURNT = "Burnt";
    static final String NO_EPOCH = "NoEpoch";
    static final String SETTLED = "Settled";
    static final String NOT_STALLED = "NotStalled";
    static final String ALL_INJECTED = "AllInjected";
    static final String AGENT_MISSING = "AgentMissing";
    static final String MEMBERS_MISSING = "MembersMissing";
    static final String ALL_LINKS = "AllLinksHealthy";
    static final String LINKS_DEGRADED = "LinksDegraded";
    static final String INTACT = "Intact";
    static final String MODE_OBSERVE = "ModeObserve";
    static final String UNATTENDED_NOT_APPLIED = "UnattendedNotApplied";
    static final String MODE_DRY_RUN = "ModeDryRun";
    static final String PAUSED = "Paused";
    static final String ALLOWED = "Allowed";
    static final String NO_STORM = "NoStorm";
    static final String MANY_FAILURES = "ManyFailures";
    static final String INVALID_SPEC = "InvalidSpec";
    static final String UNKNOWN_VALUE = "UnknownValue";
    static final String PROGRESSING = "Progressing";
    static final String JOB_SLOWER = "JobSlower";
    static final String MEMBER_STRAGGLES = "MemberStraggles";
    static final String MEMBER_HANGS = "MemberHangs";
    static final String LEARNING = "Learning";
    static final String NO_MEMBER_NAMED = "NoMemberNamed";
    static final String NO_TRAFFIC = "NoTraffic";
    static final String SENSOR_UNAVAILABLE = "SensorUnavailable";
    static final String SERVICE_MESH = "ServiceMesh";
    static final String TOO_MANY_CONNECTIONS = "TooManyConnections";
    static final String SHARED_ADDRESS = "SharedAddress";

    private ConditionReason() {}

    static String of(RemediationView.Stall.Kind kind) {
        return Reason.camelCase(kind.name());
    }
}
