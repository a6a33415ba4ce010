package dev.fusebox.operator.status;

import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.rules.Reason;

/** Condition types and reasons, which people and tools wait for. docs/reference/status.md shows their comments. */
final class ConditionReason {
    /** The fuse is intact with enough healthy members, or the reason is ScaledToZero. */
    static final String READY = "Ready";
    /** The group is not Ready, but may get there without a person. */
    static final String RECONCILING = "Reconciling";
    /** The group needs a person, unless its cause passes. */
    static final String STALLED = "Stalled";
    /** Each selected pod has an agent, and none is known to have missed its epoch. */
    static final String MEMBERS_INJECTED = "MembersInjected";
    /** The epoch has formed, and its fuse has not burnt. */
    static final String FUSE_INTACT = "FuseIntact";
    /** No link between members is known to be broken. */
    static final String LINKS_HEALTHY = "LinksHealthy";
    /** Repairs are allowed, although a rule can still block a single one. */
    static final String REMEDIATION_ALLOWED = "RemediationAllowed";
    /** So many members fail, or have just failed, that most repairs wait, but not those of {@code replace}. */
    static final String STORM_ACTIVE = "StormActive";
    /** The program does not hang, as far as the agents can see. */
    static final String APPLICATION_PROGRESSING = "ApplicationProgressing";

    /** Ready=True: the fuse is intact, with enough members. */
    static final String GROUP_INTACT = "GroupIntact";
    /** Ready=False, MembersInjected=Unknown: no live pod is selected; Ready with this reason is removed after 10 s. */
    static final String NO_PODS_SELECTED = "NoPodsSelected";
    /** Ready=False: the pods have ended, and the group is kept for its incidents. */
    static final String ENDED = "Ended";
    /** Ready=False: the pods wait at a scheduling gate, as in a queue of Kueue. */
    static final String SCHEDULING_GATED = "SchedulingGated";
    /** Ready=False: no epoch can begin yet, as for lack of ready members. */
    static final String TOO_FEW_MEMBERS = "TooFewMembers";
    /** Ready=False, Reconciling=True: the fuse is intact, but a container with devices has failed. */
    static final String DEVICE_CONTAINER_FAILED = "DeviceContainerFailed";
    /** Ready=False, Reconciling=True: the named members are starting, as in a rollout. */
    static final String MEMBERS_STARTING = "MembersStarting";
    /** Ready=True: a hand-written group's StatefulSet or Deployment wants no pod. */
    static final String SCALED_TO_ZERO = "ScaledToZero";
    /** Ready=False, Reconciling=True, FuseIntact=False: the group is on its way to an intact epoch. */
    static final String FORMING = "Forming";
    /** Ready=False, FuseIntact=False: the fuse has burnt, and the next epoch has not begun. */
    static final String BURNT = "Burnt";
    /** FuseIntact=Unknown, LinksHealthy=Unknown: the group has no epoch. */
    static final String NO_EPOCH = "NoEpoch";
    /** Reconciling=False: the group is Ready, or has no live pod. */
    static final String SETTLED = "Settled";
    /** Stalled=False: no stall is known. */
    static final String NOT_STALLED = "NotStalled";
    /** MembersInjected=True: every pod has an agent. */
    static final String ALL_INJECTED = "AllInjected";
    /** MembersInjected=False: the named pods run no agent, and are left out. */
    static final String AGENT_MISSING = "AgentMissing";
    /** Ready=False, Reconciling=True, MembersInjected=False: members are unhealthy, gone, or have not joined. */
    static final String MEMBERS_MISSING = "MembersMissing";
    /** LinksHealthy=True: no link is known to be broken. */
    static final String ALL_LINKS = "AllLinksHealthy";
    /** LinksHealthy=False: the links that the message names are broken. */
    static final String LINKS_DEGRADED = "LinksDegraded";
    /** FuseIntact=True: the epoch has formed, and its fuse has not burnt. */
    static final String INTACT = "Intact";
    /** RemediationAllowed=False: the mode allows no repair. */
    static final String MODE_OBSERVE = "ModeObserve";
    /** RemediationAllowed=False: the profile unattended is withheld, and behaves as training. */
    static final String UNATTENDED_NOT_APPLIED = "UnattendedNotApplied";
    /** RemediationAllowed=False: repairs are only reported. */
    static final String MODE_DRY_RUN = "ModeDryRun";
    /** RemediationAllowed=False: {@code pauseRequests} has entries. */
    static final String PAUSED = "Paused";
    /** RemediationAllowed=True: repairs are allowed, although a rule can still block a single one. */
    static final String ALLOWED = "Allowed";
    /** StormActive=False: no storm blocks repairs. */
    static final String NO_STORM = "NoStorm";
    /** StormActive=True: more than {@code maxUnhealthy} members fail, or have just failed. */
    static final String MANY_FAILURES = "ManyFailures";
    /** Stalled=True: the spec is invalid. */
    static final String INVALID_SPEC = "InvalidSpec";
    /** Stalled=True: the message names a field whose value this operator does not know. */
    static final String UNKNOWN_VALUE = "UnknownValue";
    /** ApplicationProgressing=True: the program shows no sign of a hang. */
    static final String PROGRESSING = "Progressing";
    /** ApplicationProgressing=True: the job has become slower, and no pod stands out. */
    static final String JOB_SLOWER = "JobSlower";
    /** ApplicationProgressing=True: the job has become slower, and the named pod is suspected. */
    static final String MEMBER_STRAGGLES = "MemberStraggles";
    /** ApplicationProgressing=False: the program seems to wait for the named pods or ranks. */
    static final String MEMBER_HANGS = "MemberHangs";
    /** ApplicationProgressing=Unknown: the agents have seen too little work in this epoch. */
    static final String LEARNING = "Learning";
    /** ApplicationProgressing=Unknown: an unusually long pause points at no member. */
    static final String NO_MEMBER_NAMED = "NoMemberNamed";
    /** ApplicationProgressing=Unknown: the operator sees too few ranks, steps or traffic, or the fuse is not intact. */
    static final String NO_TRAFFIC = "NoTraffic";
    /** ApplicationProgressing=Unknown: an agent cannot read its pod's connections. */
    static final String SENSOR_UNAVAILABLE = "SensorUnavailable";
    /** ApplicationProgressing=Unknown: a mesh's proxy hides the connections. */
    static final String SERVICE_MESH = "ServiceMesh";
    /** ApplicationProgressing=Unknown: a pod has too many connections to follow. */
    static final String TOO_MANY_CONNECTIONS = "TooManyConnections";
    /** ApplicationProgressing=Unknown: members share an address, so their traffic cannot be told apart. */
    static final String SHARED_ADDRESS = "SharedAddress";

    private ConditionReason() {}

    static String of(RemediationView.Stall.Kind kind) {
        return Reason.camelCase(kind.name());
    }
}
