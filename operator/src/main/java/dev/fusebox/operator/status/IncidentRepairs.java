package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.IncidentStatus;
import dev.fusebox.operator.health.incident.TimelineEvent;
import dev.fusebox.operator.health.model.RemediationView.Done;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Matches repairs to incidents by their pod. One failure can burn several epochs: a crash burns one, the member joins
 * the next, and its check burns that too. The repair belongs to all of these incidents, and to no earlier one. Pure.
 *
 * @param incidents newest first
 * @param done newest first
 */
record IncidentRepairs(List<IncidentStatus> incidents, List<Done> done) {
    /** When a pod has caused no burn for this long in an intact group, its next burn is another failure. */
    private static final Duration CLOSED_AFTER = Duration.ofMinutes(1);

    /** Returns the latest repair of the failure that the incident is part of. */
    Optional<Done> of(IncidentStatus incident) {
        return done.stream().filter(repair -> belongsTo(repair, incident)).findFirst();
    }

    private boolean belongsTo(Done repair, IncidentStatus incident) {
        return repair.follows(epoch(incident), pods(incident), burntAt(incident))
                || next(incident, repair.caseUid())
                        .filter(next ->
                                burntAt(next).isBefore(intactAt(incident).plus(CLOSED_AFTER)))
                        .filter(next -> belongsTo(repair, next))
                        .isPresent();
    }

    /** Returns the pod's next incident, if this one is about the pod too. */
    private Optional<IncidentStatus> next(IncidentStatus incident, String podUid) {
        return incidents.reversed().stream()
                .filter(later -> epoch(later) > epoch(incident))
                .filter(later -> pods(later).contains(podUid) && pods(incident).contains(podUid))
                .findFirst();
    }

    /** Returns when the group was intact again, or the time of the burn if the timeline does not say. */
    private static Instant intactAt(IncidentStatus incident) {
        long millis = offset(incident, TimelineEvent.INTACT)
                .flatMap(intact -> offset(incident, TimelineEvent.RECORDED).map(recorded -> intact - recorded))
                .orElse(0L);
        return burntAt(incident).plusMillis(millis);
    }

    private static Optional<Long> offset(IncidentStatus incident, TimelineEvent event) {
        return Stream.ofNullable(incident.timeline)
                .flatMap(List::stream)
                .filter(point -> event.word().equals(point.event))
                .findFirst()
                .map(point -> point.milliseconds);
    }

    private static Instant burntAt(IncidentStatus incident) {
        try {
            return Instant.parse(Objects.requireNonNullElse(incident.at, ""));
        } catch (DateTimeParseException damaged) {
            return Instant.EPOCH;
        }
    }

    private static long epoch(IncidentStatus incident) {
        return Objects.requireNonNullElse(incident.epoch, 0L);
    }

    private static List<String> pods(IncidentStatus incident) {
        return Objects.requireNonNullElse(incident.podUIDs, List.of());
    }
}
