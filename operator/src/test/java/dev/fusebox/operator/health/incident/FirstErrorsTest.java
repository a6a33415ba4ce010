package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.job.recovery.Attempt;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FirstErrorsTest {
    @ParameterizedTest
    @CsvSource({"7, 1, 3", "7, 0, 3", "6, 1, 1", "7, 2, 1"})
    void countGoesOnFromTheHistoryOnlyAtTheSameStepAndExitCode(long step, int exitCode, int repeats) {
        Attempts history = Attempts.EMPTY.with(new Attempt(
                1,
                Instant.EPOCH,
                Attempt.End.FAILED,
                new Attempt.Run(9, Optional.of(7L), false),
                new Attempt.Failure(0, 1, Optional.of(2)),
                Optional.empty()));
        CommandReport report = CommandReport.of(
                new TestingPod("b").fact(),
                CommandFailure.newBuilder()
                        .setError(
                                CommandError.newBuilder().setExitCode(exitCode).setStep(step))
                        .build(),
                0);

        assertThat(FirstErrors.count(2, report, history).getRepeats()).isEqualTo(repeats);
    }
}
