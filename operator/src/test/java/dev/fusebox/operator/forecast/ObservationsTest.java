package dev.fusebox.operator.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Outcome;
import dev.fusebox.operator.kubernetes.readers.BudgetReader;
import dev.fusebox.proto.v1.ProgressReport;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forecast promises only what supervisors, probes and the cluster have shown. */
class ObservationsTest {
    private final TestingJob job = new TestingJob().unattended();

    private static Optional<List<DisruptionBudget>> budgets(String items) {
        return Optional.of(BudgetReader.budgets(Serialization.unmarshal("items: [" + items + "]", JsonNode.class)));
    }

    @Test
    void nothingIsPromisedBeforeAPodHasReported() {
        assertThat(job.outcomes()).containsOnly(Outcome.UNKNOWN);
    }

    @Test
    void hangIsUnknownUnderWatchRanksUntilTheProbesReport() {
        job.running().withoutSight().allReport(job.options);
        assertThat(job.outcome(Fault.HANG)).isEqualTo(Outcome.UNKNOWN);

        ProgressReport watched =
                ProgressReport.newBuilder().setRanksWatched(true).build();
        assertThat(job.tracker.progressReported(watched)).isTrue();
        assertThat(job.tracker.progressReported(watched)).isFalse();
        assertThat(job.outcome(Fault.HANG)).isEqualTo(Outcome.RESTART);
    }

    @Test
    void saveIsPromisedOnlyIfAllSupervisorsStateItAndOnlyForTheGracePeriod() {
        job.running().report("a", job.options.setSaveWithinMilliseconds(90_000));
        assertThat(job.forecast(Fault.DRAIN).follows()).contains("unknown");

        job.allReport(job.options);
        assertThat(job.forecast(Fault.DRAIN).follows()).contains("can save for 30 s");
        assertThat(job.forecast(Fault.DRAIN).improve()).contains("terminationGracePeriodSeconds");

        job.report("b", job.options.clearSaveWithinMilliseconds().setIgnored("--save-within=90"));
        assertThat(job.forecast(Fault.DRAIN).follows()).doesNotContain("save");
        assertThat(job.protection().ignoredOptions()).isEqualTo("--save-within=90");
    }

    @Test
    void manifestWithholdsARestartOnlyUntilTheSupervisorStatesItsOptions() {
        job.running().lastPod(pod -> pod.command(TestingJob.wrapped(new RunOptions("train", false, true))));
        assertThat(job.outcomes()).startsWith(Outcome.NOTIFY, Outcome.NOTIFY);
        job.allReport(job.options);
        assertThat(job.outcomes()).startsWith(Outcome.RESTART, Outcome.RESTART);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            WAIT    | selector: {matchLabels: {app: cart}} | desiredHealthy: 3, expectedPods: 3
            WAIT    | selector: {}                         | conditions: [{reason: SyncFailed}]
            REPLACE | selector: {matchLabels: {app: shop}} | desiredHealthy: 3, expectedPods: 3
            REPLACE | minAvailable: 3                      | desiredHealthy: 3
            REPLACE | selector: {}                         | desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 1
            UNKNOWN | selector: {}                         | desiredHealthy: 2, expectedPods: 1
            UNKNOWN | selector: {}, unhealthyPodEvictionPolicy: AlwaysAllow | desiredHealthy: 3, expectedPods: 3
            """)
    void budgetThatSelectsThePodsDecidesAboutTheirReplacement(Outcome outcome, String spec, String status) {
        job.running().budgets = budgets("{spec: {" + spec + "}, status: {" + status + "}}");
        Outcome badNode = outcome == Outcome.REPLACE ? Outcome.MOVE : outcome;
        assertThat(job.outcomes()).startsWith(Outcome.RESTART, Outcome.RESTART, outcome, outcome, badNode);
        assertThat(job.protection().gaps()).hasSize(outcome == Outcome.WAIT ? 1 : 0);
    }

    @Test
    void generousBudgetPromisesNothingIfAllPodsTurnUnreadyOrASecondOneApplies() {
        String generous = "{spec: {selector: {}}, status: {disruptionsAllowed: 1}}";
        job.running().spec.groupReadiness();
        job.budgets = budgets(generous);
        assertThat(job.outcome(Fault.FROZEN_POD)).isEqualTo(Outcome.UNKNOWN);
        job.budgets = budgets(generous + ", " + generous);
        assertThat(job.outcome(Fault.FROZEN_POD)).isEqualTo(Outcome.WAIT);
    }

    @Test
    void replacementIsUnknownIfTheBudgetsCannotBeRead() {
        job.running().budgets = Optional.empty();
        assertThat(job.outcome(Fault.LOST_NODE)).isEqualTo(Outcome.UNKNOWN);
    }
}
