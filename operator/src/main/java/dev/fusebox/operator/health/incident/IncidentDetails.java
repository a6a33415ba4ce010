package dev.fusebox.operator.health.incident;

import java.util.List;
import java.util.Optional;

/**
 * The part of an {@link Incident}, the status's record of a group's failure, that tells users how a failure came about,
 * and how the job recovered. No repair depends on it. Kinds of failure and events are strings instead of enums, so that
 * values which a later release has stored survive a rollback of the operator.
 *
 * @param how the name of a {@link FailureKind}, such as "Frozen"
 * @param members the pods that failed or left
 * @param votes the votes by which peers declared those pods failed, ordered by pod and then by peer
 * @param timeline the events of the failure and the recovery, in the order of time
 * @param lastStep the job's last training step before the failure
 * @param resumedStep its first training step after the restart
 */
public record IncidentDetails(
        String how,
        List<Member> members,
        List<Vote> votes,
        List<Point> timeline,
        Optional<Long> lastStep,
        Optional<Long> resumedStep) {
    /** The name and node of a pod, which may no longer exist. */
    public record Member(String name, String node) {}

    /**
     * One peer's statement that it could not reach a pod.
     *
     * @param member the name of the pod that did not answer
     * @param observer the peer that voted
     * @param phiMilli the value of the peer's phi accrual failure detector when it voted, in thousandths
     */
    public record Vote(String member, Member observer, int phiMilli) {}

    /** The name of a {@link TimelineEvent}, and the time from the timeline's first event to this one. */
    public record Point(String event, long milliseconds) {}
}
