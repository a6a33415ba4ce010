package dev.fusebox.operator.kubernetes.readers;

import static dev.fusebox.operator.kubernetes.readers.StatusReader.number;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.TimeLostStatus;
import dev.fusebox.operator.health.incident.Hangs;
import dev.fusebox.operator.health.incident.TimeLost;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Restores the time lost from a stored status. An interruption or hang without a readable start is dropped. Pure. */
final class TimeLostReader {
    private TimeLostReader() {}

    static TimeLost timeLost(FailureGroupStatus status) {
        TimeLostStatus stored = Objects.requireNonNullElseGet(status.timeLost, TimeLostStatus::new);
        Hangs ended =
                Optional.ofNullable(stored.hangs).map(TimeLostReader::hangs).orElse(Hangs.NONE);
        return new TimeLost(
                number(stored.interruptions),
                number(stored.seconds),
                number(stored.memberSeconds),
                number(stored.lastSeconds),
                Optional.ofNullable(stored.ongoing).flatMap(TimeLostReader::interruption),
                number(stored.measuredInterruptions),
                Optional.ofNullable(stored.remainder)
                        // A status that 0.3.0 has stored can have this field after the pods have returned.
                        .filter(rest -> stored.ongoing != null || status.fuse != FailureGroupStatus.FuseState.Intact)
                        .flatMap(TimeLostReader::interruption),
                ended.with(Optional.ofNullable(status.hang).flatMap(hang -> span(hang.since, hang.seconds))));
    }

    private static Optional<TimeLost.Interruption> interruption(TimeLostStatus.Ongoing stored) {
        return time(stored.since)
                .map(since ->
                        new TimeLost.Interruption(since, number(stored.epoch), number(stored.members), end(stored)));
    }

    private static TimeLost.End end(TimeLostStatus.Ongoing stored) {
        if (Boolean.TRUE.equals(stored.awaitsStep)) {
            return TimeLost.End.STEP;
        }
        return Boolean.TRUE.equals(stored.awaitsProgress) ? TimeLost.End.PROGRESS : TimeLost.End.INTACT_EPOCH;
    }

    private static Hangs hangs(TimeLostStatus.Hangs stored) {
        List<Hangs.Span> recent = Optional.ofNullable(stored.recent).orElse(List.of()).stream()
                .flatMap(hang -> span(hang.since, hang.seconds).stream())
                .toList();
        return new Hangs(number(stored.count), number(stored.seconds), recent, Optional.empty());
    }

    private static Optional<Hangs.Span> span(@Nullable String since, @Nullable Long seconds) {
        return time(since).map(start -> new Hangs.Span(start, number(seconds)));
    }

    private static Optional<Instant> time(@Nullable String text) {
        return Optional.ofNullable(text).map(StatusReader::instant).filter(Instant.EPOCH::isBefore);
    }
}
