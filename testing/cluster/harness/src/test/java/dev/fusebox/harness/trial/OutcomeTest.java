package dev.fusebox.harness.trial;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.harness.cluster.FaultKind;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class OutcomeTest {
    @Test
    void summaryLineGivesNotifiedSurvivorsAndLatenciesInThePublicFormat() {
        Outcome outcome = outcome(
                OptionalLong.of(910),
                notified(1, 600),
                notified(1, 612),
                notified(1, 611),
                notified(1, 880),
                notified(1, 700));

        assertThat(outcome.line()).isEqualTo("demo: 5 of 5 survivors notified, p50 612 ms, last 880 ms, status 910 ms");
        assertThat(outcome.allNotifiedOnce()).isTrue();
    }

    @Test
    void survivorWithoutANoticeShowsInTheSummaryAndFailsTheRun() {
        Outcome outcome =
                outcome(OptionalLong.empty(), notified(1, 600), new Outcome.Survivor("deaf", 0, OptionalLong.empty()));

        assertThat(outcome.line()).isEqualTo("demo: 1 of 2 survivors notified, p50 600 ms, last 600 ms, status none");
        assertThat(outcome.allNotifiedOnce()).isFalse();
    }

    @Test
    void runFailsWhenASurvivorIsNotifiedTwice() {
        assertThat(outcome(OptionalLong.of(1), notified(1, 600), notified(2, 600))
                        .allNotifiedOnce())
                .isFalse();
    }

    @Test
    void runWithoutSurvivorsFails() {
        assertThat(outcome(OptionalLong.empty()).allNotifiedOnce()).isFalse();
        assertThat(outcome(OptionalLong.empty()).line()).isEqualTo("demo: 0 of 0 survivors notified, status none");
    }

    private static Outcome.Survivor notified(int notices, long millis) {
        return new Outcome.Survivor("pod", notices, OptionalLong.of(millis));
    }

    private static Outcome outcome(OptionalLong status, Outcome.Survivor... survivors) {
        return new Outcome(FaultKind.KILL, 1, 3, "victim", List.of(survivors), status, 0, 0);
    }
}
