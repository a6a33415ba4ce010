package dev.fusebox.operator.health.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time that one group's job has spent in hangs that did not lead to a restart, for {@code status.timeLost.hangs}. A
 * hang is an unusually long pause in the job's progress. These hangs are summed apart from the time lost to failures,
 * because some are healthy: a job's first long checkpoint is reported as a hang too.
 *
 * @param count the number of hangs that have ended
 * @param seconds their total duration
 * @param recent the latest of them, newest first
 * @param ongoing the hang that has not ended, up to its latest report; it is not in the sums yet
 */
public record Hangs(long count, long seconds, List<Span> recent, Optional<Span> ongoing) {
    public static final Hangs NONE = new Hangs(0, 0, List.of(), Optional.empty());

    /** How many recent hangs the CustomResourceDefinition allows in the status. */
    private static final int MAX_RECENT = 10;

    /** One hang. It begins at the job's last progress, on the wall clock. */
    public record Span(Instant since, long seconds) {
        Instant end() {
            return since.plusSeconds(seconds);
        }

        Span until(Instant wall) {
            long millis = Math.max(0, Duration.between(since, wall).toMillis());
            return new Span(since, Math.round(millis / 1e3));
        }
    }

    public Hangs with(Optional<Span> hang) {
        return new Hangs(count, seconds, recent, hang);
    }

    /** Adds a hang that has ended to the sums, and clears the ongoing one. */
    Hangs plus(Span ended) {
        List<Span> latest = Stream.concat(Stream.of(ended), recent.stream())
                .limit(MAX_RECENT)
                .toList();
        return new Hangs(count + 1, seconds + ended.seconds(), latest, Optional.empty());
    }
}
