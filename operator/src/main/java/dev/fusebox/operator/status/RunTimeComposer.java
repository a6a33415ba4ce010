package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.RunTimeStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/**
 * Composes {@code status.runTime}. A run lasts from an intact epoch until the group has neither a fuse nor an ongoing
 * interruption, and goes on if that interruption does. It begins and ends only in a status that is written anyway. Pure.
 */
final class RunTimeComposer {
    private RunTimeComposer() {}

    /** Returns the run time for a status whose epoch, fuse, step and time lost are composed. */
    static Optional<RunTimeStatus> runTime(FailureGroupStatus next, FailureGroupStatus before, Instant now) {
        Optional<RunTimeStatus> stored = Optional.ofNullable(before.runTime);
        if (next.timeLost != null && next.timeLost.ongoing != null) {
            String since = next.timeLost.ongoing.since;
            boolean podsReturned = next.timeLost.remainder != null;
            return stored.map(run -> run.since == null && podsReturned ? continued(run, since) : run);
        }
        if (stored.filter(run -> run.since != null).isPresent()) {
            return next.fuse == null ? stored.map(run -> ended(run, now)) : stored;
        }
        boolean written = next.fuse != before.fuse
                || !Objects.equals(next.epoch, before.epoch)
                || !Objects.equals(next.step, before.step);
        if (next.fuse != FailureGroupStatus.FuseState.Intact || !written) {
            return stored;
        }
        RunTimeStatus run = new RunTimeStatus();
        run.since = now.truncatedTo(ChronoUnit.SECONDS).toString();
        run.seconds = stored.map(earlier -> earlier.seconds).orElse(0L);
        if (stored.isPresent()) {
            run.earlierLostSeconds = stored.get().earlierLostSeconds;
        } else if (next.timeLost != null) {
            run.earlierLostSeconds = next.timeLost.seconds;
        }
        return Optional.of(run);
    }

    private static RunTimeStatus continued(RunTimeStatus ended, String since) {
        RunTimeStatus run = new RunTimeStatus();
        run.since = since;
        run.seconds = ended.seconds;
        run.earlierLostSeconds = ended.earlierLostSeconds;
        return run;
    }

    private static RunTimeStatus ended(RunTimeStatus run, Instant now) {
        RunTimeStatus ended = new RunTimeStatus();
        ended.seconds = Objects.requireNonNullElse(run.seconds, 0L) + secondsSince(run.since, now);
        ended.earlierLostSeconds = run.earlierLostSeconds;
        return ended;
    }

    private static long secondsSince(String since, Instant now) {
        try {
            return Math.max(0, Duration.between(Instant.parse(since), now).toSeconds());
        } catch (DateTimeParseException damaged) {
            return 0;
        }
    }
}
