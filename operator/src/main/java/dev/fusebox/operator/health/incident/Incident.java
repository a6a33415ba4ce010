package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.FirstError;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The record of one failure of a group, as the FailureGroup's status shows it. Each burn leaves one incident.
 *
 * @param epoch the number of the epoch that ended
 * @param cause the cause as a sentence for users
 * @param typedCause the same cause in the form that code reads
 * @param notifiedMembers the number of members whose agents notified their application, without the failed ones
 * @param detectionMilliseconds the median time from when an agent first suspected the failure to that notification
 * @param at the wall-clock time at which the operator learnt of the burn
 * @param replacingPods whether the surviving pods are being replaced, under {@code fate: RestartPods}. A new leader of
 *     the operator reads this to know whether to continue their evictions
 * @param firstError the error that caused the others; present if the failure of a command ended the epoch
 * @param withdrawn whether the burn turned out to be part of a suspension or deletion of the whole job. That is no
 *     failure, so the status omits the incident
 * @param details the failed pods, the peers that could not reach them, and the timeline; absent if the incident was
 *     stored without them
 * @param rule the sentence that says why Fusebox did more than restart the commands: it replaced a pod, moved one to
 *     another node, or left the job to its workload's controller; empty if none is known
 */
public record Incident(
        long epoch,
        String cause,
        Cause typedCause,
        int notifiedMembers,
        Optional<Integer> detectionMilliseconds,
        Instant at,
        boolean replacingPods,
        Optional<FirstError> firstError,
        boolean withdrawn,
        Optional<IncidentDetails> details,
        String rule) {

    /** Returns the UIDs of the pods that the cause is about. */
    public List<String> subjects() {
        return typedCause.getSubjectsList();
    }

    /** Returns whether the deletion or eviction of a pod caused the burn. */
    public boolean isByDeletion() {
        return FailureKind.isDeletion(typedCause);
    }

    /**
     * Returns the UIDs of the pods that failed. There are none when a pod was deleted or the members changed, because
     * those changes are planned, and none when the cause is unclear.
     */
    public List<String> failedPods() {
        boolean planned = isByDeletion()
                || typedCause.getTrigger() == Cause.Trigger.JOINED
                || typedCause.getTrigger() == Cause.Trigger.MEMBERS_CHANGED;
        return planned || typedCause.getKind() == Cause.Kind.CAUSE_UNSPECIFIED ? List.of() : subjects();
    }
}
