package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.time.Nanos;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProcessStepsTest {
    private final ProcessSteps steps = new ProcessSteps();

    private void report(int from, int to, long stepMillis, String... processes) {
        for (int step = from; step <= to; step++) {
            for (String process : processes) {
                steps.record(process, step, Nanos.ofMillis(step * stepMillis));
            }
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a few slow steps ahead, 12, 60000, 10",
        "many quick steps ahead, 90, 10, 10",
        "gone on without it, 30, 1000, 30"
    })
    void silentProcessCountsUntilTheOthersHaveGoneOnWithoutIt(String name, int last, long stepMillis, long lowest) {
        report(1, 10, stepMillis, "a", "b", "c");
        report(11, last, stepMillis, "a", "c");

        assertThat(steps.take().map(Sample.Step::number)).as(name).hasValue(lowest);
    }

    @Test
    void endedProcessNoLongerCounts() {
        report(1, 2, 1, "a", "b");
        steps.forget("b");
        report(3, 3, 1, "a");

        assertThat(steps.take().map(Sample.Step::number)).hasValue(3L);
    }

    @Test
    void latestStepCountsIfEachComesFromANewProcess() {
        IntStream.rangeClosed(1, 1_000).forEach(step -> report(step, step, 1, "p" + step));

        assertThat(steps.take().map(Sample.Step::number)).hasValue(1_000L);
    }

    @Test
    void counterThatStartsAgainKeepsTheEndOfItsPreviousPass() {
        report(0, 39, 0, "a");
        report(0, 1, 0, "a");

        assertThat(steps.take().map(Sample.Step::beforeReset)).hasValue(39L);
    }
}
