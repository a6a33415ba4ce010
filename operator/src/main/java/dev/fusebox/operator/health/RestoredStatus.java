package dev.fusebox.operator.health;

import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.operator.health.recovery.Attempts;
import java.util.List;
import java.util.Optional;

/**
 * The part of a group's stored status from which a new leader continues.
 *
 * @param life epoch and fuse
 * @param incidents newest first
 * @param cases the open cases
 * @param hasStep whether the application had reported a step in that epoch
 * @param degraded whether the condition Ready was False for another reason than a planned start
 */
public record RestoredStatus(
        EpochState life,
        List<Incident> incidents,
        List<Case> cases,
        TimeLost timeLost,
        boolean hasStep,
        Optional<StoredFence> fence,
        Attempts attempts,
        boolean degraded) {
    /** Creates the status of a group that was not degraded. */
    public RestoredStatus(
            EpochState life,
            List<Incident> incidents,
            List<Case> cases,
            TimeLost timeLost,
            boolean hasStep,
            Optional<StoredFence> fence,
            Attempts attempts) {
        this(life, incidents, cases, timeLost, hasStep, fence, attempts, false);
    }

    /** Returns a status with that epoch and fuse, and no incidents or cases. */
    public static RestoredStatus of(EpochState life) {
        return new RestoredStatus(life, List.of(), List.of(), TimeLost.NONE, false, Optional.empty(), Attempts.EMPTY);
    }
}
