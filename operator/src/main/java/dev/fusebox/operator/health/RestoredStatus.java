package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.GroupType;
import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.pace.Pace;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.StoredFence;
import java.util.List;
import java.util.Optional;

/**
 * What the operator reads back from a FailureGroup's status when it begins to manage the group, as after its own
 * restart or a change of leader. The {@link GroupController} continues from these values, and learns the rest again
 * from the pods and their agents.
 *
 * @param life the number of the group's current epoch, and whether that is forming, intact or has ended by a failure
 * @param incidents the records of the latest failures, newest first
 * @param cases the failed members that are not yet back, replaced or gone
 * @param timeLost how much time failures have cost the job
 * @param hasStep whether the application had reported a training step in the stored epoch. If so, the time lost to its
 *     next failure is measured up to its next step
 * @param fence which pods may still run the job's command, and for how long, so that no restart overlaps with them
 * @param attempts the job's latest runs, from which the rules for recovery count repeated failures
 * @param degraded whether the condition Ready was False for another reason than a planned start of pods, as in a
 *     rollout. If so, the group counts as recovering from a failure until all its pods are healthy
 * @param oldAgents whether some pod had an agent older than 0.6.0
 * @param type empty if the group has never had a pod, or release 0.6.0 has written the status
 * @param pace how fast the job usually works, and whether it is slower
 */
public record RestoredStatus(
        EpochState life,
        List<Incident> incidents,
        List<Case> cases,
        TimeLost timeLost,
        boolean hasStep,
        Optional<StoredFence> fence,
        Attempts attempts,
        boolean degraded,
        boolean oldAgents,
        Optional<GroupType> type,
        Pace pace) {
    /** Creates a status that has no type or pace, and in which {@code degraded} and {@code oldAgents} are false. */
    public RestoredStatus(
            EpochState life,
            List<Incident> incidents,
            List<Case> cases,
            TimeLost timeLost,
            boolean hasStep,
            Optional<StoredFence> fence,
            Attempts attempts) {
        this(life, incidents, cases, timeLost, hasStep, fence, attempts, false, false, Optional.empty(), Pace.UNKNOWN);
    }

    /** Returns a status that has only an epoch and its state, and no record of any failure. */
    public static RestoredStatus of(EpochState life) {
        return of(life, Optional.empty());
    }

    /** Returns such a status with the fence's record. */
    public static RestoredStatus of(EpochState life, Optional<StoredFence> fence) {
        return new RestoredStatus(life, List.of(), List.of(), TimeLost.NONE, false, fence, Attempts.EMPTY);
    }
}
