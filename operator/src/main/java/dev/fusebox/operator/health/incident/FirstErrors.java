package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.FirstError;
import java.util.Optional;

/**
 * Implements the count behind the option {@code fusebox-run --give-up-after N}, which ends a job that fails N times in
 * a row with the same exit code at the same training step.
 *
 * <p>When one pod of a job fails, the others soon fail too. So only the first error of each epoch is compared, which is
 * the one that caused the others. Pure.
 */
final class FirstErrors {
    private FirstErrors() {}

    /**
     * Returns the report as the first error of its epoch, with the number of equal errors in a row and whether that
     * reaches the user's limit. It is compared with the latest earlier attempt in which a command reported an error, so
     * an attempt that ended otherwise, as by a hang, does not break the row.
     */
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

    /**
     * Returns the count to store with the attempt, from which the next equal error goes on. When the limit was reached
     * and the job was ended, the count begins anew. When the error has no training step, it does not count, because
     * nothing shows that the job is stuck at one place.
     */
    static int carried(FirstError first) {
        return first.getGivenUp() || !first.getError().hasStep() ? 0 : first.getRepeats();
    }
}
