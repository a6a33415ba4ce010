package dev.fusebox.operator.health.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.proto.v1.CommandError;
import dev.fusebox.proto.v1.CommandFailure;
import org.junit.jupiter.api.Test;

class CommandReportTest {
    private static final String ABORT =
            "  what():  [Rank 3] Process group watchdog thread terminated with exception: CUDA error: ";

    @Test
    void failureIsDescribedByTheSupervisorsDecisiveLine() {
        CommandReport report = report(abort("misaligned address").setDecisiveLine(ABORT + "unknown error"));

        assertThat(report.describe()).isEqualTo("ended with exit code 1: CUDA error: unknown error");
    }

    @Test
    void symptomOfALaterReleaseCountsAsAnExit() {
        assertThat(report(abort("unknown error").setSymptomValue(99)).symptom())
                .isEqualTo(CommandFailure.Symptom.EXITED);
    }

    private static CommandFailure.Builder abort(String error) {
        return CommandFailure.newBuilder()
                .setError(CommandError.newBuilder()
                        .setExitCode(1)
                        .addLines(ABORT + error)
                        .addLines("Exception raised from run at ProcessGroupNCCL.cpp:2063 (most recent call first):"));
    }

    private static CommandReport report(CommandFailure.Builder failure) {
        return CommandReport.of(new TestingPod("a").fact(), failure.build(), 0);
    }
}
