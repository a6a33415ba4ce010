package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.FirstError;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The record of one burn.
 *
 * @param epoch the epoch that burnt
 * @param cause for display
 * @param typedCause for decisions
 * @param notifiedMembers number of members that notified their application
 * @param detectionMilliseconds median time from a member's first suspicion to its notification
 * @param at wall-clock time at which the operator learnt of the burn
 * @param replacingPods whether its survivors are being replaced
 * @param firstError present if the failure of a command ended the epoch
 * @param withdrawn whether the burn turned out to be part of a stop of the whole job, so that the status omits it
 * @param details absent if the incident was stored without them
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
        Optional<IncidentDetails> details) {

    /** Returns the UIDs of the pods that the cause is about. */
    public List<String> subjects() {
        return typedCause.getSubjectsList();
    }

    /** Returns whether the deletion or eviction of a pod caused the burn. */
    public boolean isByDeletion() {
        return FailureKind.isDeletion(typedCause);
    }

    /** Returns the UIDs of the pods that failed; none after a planned change, or if the cause is unclear. */
    public List<String> blamedPods() {
        boolean planned = isByDeletion()
                || typedCause.getTrigger() == Cause.Trigger.JOINED
                || typedCause.getTrigger() == Cause.Trigger.MEMBERS_CHANGED;
        return planned || typedCause.getKind() == Cause.Kind.CAUSE_UNSPECIFIED ? List.of() : subjects();
    }
}
