package dev.fusebox.operator.status;

/**
 * The public reasons of events on a group. docs/reference/status.md shows their comments. An event that follows a
 * condition or a problem takes its reason from there.
 */
public final class EventReason {
    /** Warning: an observer cannot reach a member, which has not been declared failed. */
    public static final String MEMBER_SUSPECTED = "MemberSuspected";

    /** Warning: a member was declared failed. */
    public static final String MEMBER_UNREACHABLE = "MemberUnreachable";

    /** Normal: a failed member is back in the group. */
    public static final String MEMBER_RECOVERED = "MemberRecovered";

    /** Warning: a member's pod has ended in failure. */
    public static final String MEMBER_FAILED = "MemberFailed";

    /** Normal: a member's pod is being deleted, or has finished. */
    public static final String MEMBER_LEFT = "MemberLeft";

    /** Warning: Fusebox hands the job over, or steps aside. */
    public static final String STEPPED_ASIDE = "SteppedAside";

    /** Warning: {@code fusebox-run} has left out an option. */
    public static final String OPTION_IGNORED = "OptionIgnored";

    /** Normal: the group still waits for members, and the message says why. */
    public static final String WAITS_FOR_MEMBERS = "WaitsForMembers";

    /** Warning: the condition LinksHealthy has become False. */
    public static final String LINK_DEGRADED = "LinkDegraded";

    /** Warning: the fuse has burnt. */
    public static final String FUSE_BURNT = "FuseBurnt";

    /** Warning: later reports have changed the cause of the newest incident. */
    public static final String CAUSE_REVISED = "CauseRevised";

    /** Normal: an epoch after the first is intact. */
    public static final String GROUP_REFORMED = "GroupReformed";

    /** Normal: all rules have allowed a repair. */
    public static final String ACTION_PLANNED = "ActionPlanned";

    /** Normal: a repair has ended, with the result that the message names. */
    public static final String ACTION_TAKEN = "ActionTaken";

    /** Normal: the named rule blocks a repair. */
    public static final String ACTION_SKIPPED = "ActionSkipped";

    /** Normal: the rules allow a repair, but the mode is DryRun. */
    public static final String DRY_RUN_ACTION = "DryRunAction";

    /** Warning: a node is closed to new pods. */
    public static final String NODE_CORDONED = "NodeCordoned";

    /** Normal: Fusebox no longer holds a node. */
    public static final String NODE_UNCORDONED = "NodeUncordoned";

    /** Warning: the operator has marked a failed pod unready. */
    public static final String POD_LEFT_SERVICES = "PodLeftServices";

    /** Normal: a marked pod is ready again. */
    public static final String POD_BACK_IN_SERVICES = "PodBackInServices";

    /** Warning: the condition RemediationAllowed has become False with this reason. */
    public static final String BUDGET_EXHAUSTED = "BudgetExhausted";

    /** Warning: the condition ApplicationProgressing has become False. */
    public static final String MEMBER_HANGS = "MemberHangs";

    /** Warning: the job has become slower, and no pod stands out. */
    public static final String JOB_SLOWER = "JobSlower";

    /** Warning: the job has become slower, and a pod is suspected. */
    public static final String MEMBER_STRAGGLES = "MemberStraggles";

    /** Warning: the condition StormActive has become True. */
    public static final String STORM_STARTED = "StormStarted";

    /** Warning: the last pause was removed without {@code kubectl fusebox resume}, as by GitOps. */
    public static final String PAUSE_REMOVED = "PauseRemoved";

    /** Warning: the spec is invalid. */
    public static final String INVALID_SPEC = "InvalidSpec";

    /** Warning: the group has a value that this operator does not know. */
    public static final String UNKNOWN_VALUE = "UnknownValue";

    /** Warning: the operator has disconnected an agent that sent too many invalid or excess messages. */
    public static final String REPORTER_QUARANTINED = "ReporterQuarantined";

    /** Warning: the namespace has more StatefulSets or Deployments than the operator reads. */
    public static final String TOO_MANY_WORKLOADS = "TooManyWorkloads";

    private EventReason() {}
}
