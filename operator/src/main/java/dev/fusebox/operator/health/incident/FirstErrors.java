package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.recovery.Attempts;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.util.Optional;

/** Counts how often a first error repeats, by the comparison of {@code --give-up-after}. Pure. */
final class FirstErrors {
    private FirstErrors() {}

    static FirstError count(long epoch, CommandReport report, Attempts attempts) {
        CommandError error = report.failure().getError();
        int repeats = 1
                + attempts.runs()
                        .map(Attempts.Entry::attempt)
                        .filter(before -> before.epoch() < epoch
                                && before.failure().repeats().isPresent())
                        .findFirst()
                        .filter(before -> error.hasStep()
                                && before.run().step().equals(Optional.of(error.getStep()))
                                && before.failure().hasExitCode(error.getExitCode()))
                        .flatMap(before -> before.failure().repeats())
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

    /** Returns the count from which the next error goes on. Without a step, nothing shows a lack of progress. */
    static int carried(FirstError first) {
        return first.getGivenUp() || !first.getError().hasStep() ? 0 : first.getRepeats();
    }
}
