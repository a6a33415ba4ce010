package dev.fusebox.operator.health.incident;

import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.util.Optional;

/** Turns findings into first errors, and counts how often the same one repeats. Not thread-safe. */
final class FirstErrorTracker {
    /** The error of the latest earlier epoch that had one. */
    private Optional<FirstError> previous = Optional.empty();

    private Optional<FirstError> latest;
    private final Optional<FirstError> stored;

    FirstErrorTracker(Optional<FirstError> stored) {
        this.stored = stored;
        this.latest = stored;
    }

    /** Returns the first error to show. A later finding about the same epoch replaces the earlier one. */
    Optional<FirstError> update(long epoch, Finding finding) {
        if (stored.filter(known -> known.getEpoch() == epoch).isPresent()) {
            // The last leader had reports that this one lacks.
            return stored;
        }
        if (latest.filter(known -> known.getEpoch() < epoch).isPresent()) {
            previous = latest;
        }
        latest = finding.error().map(report -> count(epoch, report));
        // The roster's first error is what ends a job that is given up, so it is needed also if it is a victim's.
        return latest.filter(first -> finding.namesError() || first.getGivenUp());
    }

    private FirstError count(long epoch, CommandReport report) {
        CommandError error = report.failure().getError();
        int repeats = 1
                + previous.filter(before -> !before.getGivenUp() && isSame(before.getError(), error))
                        .map(FirstError::getRepeats)
                        .orElse(0);
        int limit = report.failure().getGiveUpAfter();
        return FirstError.newBuilder()
                .setEpoch(epoch)
                .setPodName(report.name())
                .setError(error)
                .setRepeats(repeats)
                .setGivenUp(limit > 0 && repeats >= limit && error.hasStep())
                .build();
    }

    /** Without steps, nothing shows that the job made no progress in between. An unknown exit code matches any. */
    private static boolean isSame(CommandError one, CommandError other) {
        return one.hasStep()
                && other.hasStep()
                && one.getStep() == other.getStep()
                && (one.getExitCode() == other.getExitCode() || one.getExitCode() == 0 || other.getExitCode() == 0);
    }
}
