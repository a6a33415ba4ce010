package dev.fusebox.operator.health;

import dev.fusebox.operator.health.incident.Incident;
import dev.fusebox.proto.ReleasedPhrases;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Builds incidents as a status without details gives them. */
public final class StoredIncidents {
    private StoredIncidents() {}

    public static Incident of(
            long epoch,
            String cause,
            List<String> subjects,
            int notified,
            Optional<Integer> detectionMilliseconds,
            Instant at) {
        return new Incident(
                epoch,
                cause,
                ReleasedPhrases.ofStatus(cause, subjects),
                notified,
                detectionMilliseconds,
                at,
                false,
                Optional.empty(),
                false,
                Optional.empty(),
                "");
    }
}
