package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.FirstError;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The record of one burn.
 *
 * @param epoch the epoch that burnt
 * @param cause for display
 * @param subjects pod UIDs that the cause is about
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
        List<String> subjects,
        int notifiedMembers,
        Optional<Integer> detectionMilliseconds,
        Instant at,
        boolean replacingPods,
        Optional<FirstError> firstError,
        boolean withdrawn,
        Optional<IncidentDetails> details) {
    /** How the causes end with which fusebox-run burns the fuse under --save-within. */
    private static final String ALL_SAVE = "so all members save)";

    private static final String JOINED = "(a member joined)";

    /** Creates an incident without a first error. */
    public Incident(
            long epoch,
            String cause,
            List<String> subjects,
            int notifiedMembers,
            Optional<Integer> detectionMilliseconds,
            Instant at,
            boolean replacingPods) {
        this(
                epoch,
                cause,
                subjects,
                notifiedMembers,
                detectionMilliseconds,
                at,
                replacingPods,
                Optional.empty(),
                false,
                Optional.empty());
    }

    /** Returns whether the deletion or eviction of a pod caused the burn. */
    public boolean isByDeletion() {
        return cause.startsWith("Left") || cause.endsWith(ALL_SAVE);
    }

    /** Returns whether the subject is a survivor, which burnt the fuse because it saw another pod end. */
    boolean isByWitnessOfDeletion() {
        return cause.endsWith("(another member's pod ends, " + ALL_SAVE);
    }

    boolean isByJoin() {
        return cause.endsWith(JOINED);
    }

    /** Returns the UIDs of the pods that failed; none after a planned change, or if the cause is unclear. */
    public List<String> blamedPods() {
        return isByDeletion() || isByJoin() || cause.startsWith("Unclear") ? List.of() : subjects;
    }

    Incident with(int notified, Optional<Integer> detection) {
        return new Incident(
                epoch, cause, subjects, notified, detection, at, replacingPods, firstError, withdrawn, details);
    }

    Incident with(Optional<FirstError> first) {
        return new Incident(
                epoch,
                cause,
                subjects,
                notifiedMembers,
                detectionMilliseconds,
                at,
                replacingPods,
                first,
                withdrawn,
                details);
    }

    Incident with(String otherCause, List<String> otherSubjects) {
        return new Incident(
                epoch,
                otherCause,
                otherSubjects,
                notifiedMembers,
                detectionMilliseconds,
                at,
                replacingPods,
                firstError,
                withdrawn,
                details);
    }

    Incident with(IncidentDetails known) {
        return new Incident(
                epoch,
                cause,
                subjects,
                notifiedMembers,
                detectionMilliseconds,
                at,
                replacingPods,
                firstError,
                withdrawn,
                Optional.of(known));
    }

    Incident replacing(boolean now) {
        return new Incident(
                epoch,
                cause,
                subjects,
                notifiedMembers,
                detectionMilliseconds,
                at,
                now,
                firstError,
                withdrawn,
                details);
    }

    Incident withdraw() {
        return new Incident(
                epoch, cause, subjects, notifiedMembers, detectionMilliseconds, at, false, firstError, true, details);
    }
}
