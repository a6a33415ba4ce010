package dev.fusebox.operator.workload;

import dev.fusebox.operator.status.GroupEvent;

/** The events on a workload. Each {@code why} consists of whole sentences, and says what the user can do. */
public final class WorkloadEvents {
    private static final String WITHOUT_GROUP = "run unwatched, and commands under fusebox-run wait. ";
    private static final String ASIDE = "run as without the labels. ";

    private WorkloadEvents() {}

    /** Returns the event for a new group. */
    public static GroupEvent created(String group, int size, String profile) {
        return new GroupEvent(
                false,
                WorkloadReason.GROUP_CREATED,
                "Created the FailureGroup " + group + " for " + size + " pods, with the profile " + profile + ".");
    }

    /** Returns the warning for a workload that gets no group. */
    public static GroupEvent notCreated(String why) {
        return new GroupEvent(
                true,
                WorkloadReason.GROUP_NOT_CREATED,
                "No FailureGroup was created, so pods without one " + WITHOUT_GROUP + why);
    }

    static GroupEvent steppedAside(String why) {
        return new GroupEvent(
                true, WorkloadReason.GROUP_NOT_CREATED, "No FailureGroup was created, so its pods " + ASIDE + why);
    }

    static GroupEvent unattendedNotApplied(String why) {
        return new GroupEvent(true, WorkloadReason.UNATTENDED_NOT_APPLIED, why);
    }

    static GroupEvent endsAtReplacement(ReplacementLimit limit) {
        String when = limit.survived() == 0
                ? "the first time that Fusebox replaces one of its pods. "
                : "once Fusebox has replaced " + (limit.survived() + 1) + " of its pods. ";
        return new GroupEvent(
                true, WorkloadReason.ENDS_AT_REPLACEMENT, "The workload's own policy can end it " + when + limit.why());
    }

    static GroupEvent podsNotReplaceable(String why) {
        return new GroupEvent(
                true, WorkloadReason.PODS_NOT_REPLACEABLE, "The workload may stay stuck after a lost pod. " + why);
    }

    static GroupEvent readinessNotInherited() {
        return new GroupEvent(
                true,
                WorkloadReason.READINESS_NOT_APPLIED,
                "Its pods stay ready while the group is broken, because a namespace's label does not change availability. If they cannot serve without each other, label their template fusebox.dev/group=serving.");
    }

    static GroupEvent readinessInherited() {
        return new GroupEvent(
                true,
                WorkloadReason.READINESS_INHERITED,
                "All its pods turn unready when one is lost, because its group got that setting from the namespace's label. To keep it, label their template fusebox.dev/group=serving. If they can serve without each other, delete the FailureGroup; it is created again without the setting.");
    }

    /** Returns the warning for a group that cannot follow its workload or profile. */
    public static GroupEvent notUpdated(String group, String why) {
        return new GroupEvent(
                true,
                WorkloadReason.GROUP_NOT_UPDATED,
                "The FailureGroup " + group + " goes on with its earlier size or settings. " + why);
    }

    static GroupEvent readinessNotApplied(String why) {
        return new GroupEvent(
                true,
                WorkloadReason.READINESS_NOT_APPLIED,
                "The agent's readiness probe passes even while the group is broken, to avoid a deadlock. " + why);
    }

    static GroupEvent leftOut(WorkloadPod pod, boolean waits) {
        return new GroupEvent(
                true,
                WorkloadReason.PODS_LEFT_OUT,
                "The pods of " + pod.controller().name() + " do not start together"
                        + " with the group's, and are left out. They " + (waits ? WITHOUT_GROUP : ASIDE)
                        + "Remove Fusebox's labels from their template.");
    }

    static GroupEvent overlap(ExistingGroup created, ExistingGroup other) {
        return new GroupEvent(
                true,
                WorkloadReason.GROUPS_OVERLAP,
                "The FailureGroup " + other.name() + " selects pods of the created"
                        + " group " + created.name()
                        + ". Both stay, and fusebox-run cannot choose between them. Delete one of"
                        + " them, which ends the commands that run in it.");
    }
}
