package dev.fusebox.operator.health.incident;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The reported hangs of one group that ended without a burn. They have a sum of their own, because some are checkpoints.
 *
 * @param recent the latest of them, newest first
 * @param ongoing the hang that has not ended, up to its latest report
 */
public record Hangs(long count, long seconds, List<Span> recent, Optional<Span> ongoing) {
    public static final Hangs NONE = new Hangs(0, 0, List.of(), Optional.empty());

    /** The limit of the CustomResourceDefinition. */
    private static final int MAX_RECENT = 10;

    /** One hang, from the job's last progress on the wall clock. */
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

    Hangs plus(Span ended) {
        List<Span> latest = Stream.concat(Stream.of(ended), recent.stream())
                .limit(MAX_RECENT)
                .toList();
        return new Hangs(count + 1, seconds + ended.seconds(), latest, Optional.empty());
    }
}
