package dev.fusebox.operator.forecast;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.NewPodRules;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RankReport;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.model.Protection.Fault;
import dev.fusebox.operator.health.model.Protection.Forecast;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OwnLimitsTest {
    private final TestingJob job = new TestingJob().running().unattended();

    private Forecast forecast(Fault fault, long failuresLeft, long delaySeconds, boolean shared) {
        NewPodRules newPod =
                new NewPodRules(Long.MAX_VALUE, failuresLeft, false, NewPodRules.Placement.FREE, delaySeconds, shared);
        RunRules rules = new RunRules(
                Optional.empty(),
                3,
                WorkloadState.RUNNING,
                false,
                false,
                false,
                false,
                false,
                Set.of(),
                false,
                newPod,
                Optional.empty());
        Optional<WrappedCommand> wrapped =
                Optional.of(new WrappedCommand("train", Optional.of(new RankReport(true, false)), true));
        job.lastPod(pod -> pod.command(new CommandFact(
                true, true, false, 30, Optional.empty(), wrapped, rules, false, false, TestingJob.TORCHRUN)));
        return job.protection().forecasts().get(fault.ordinal());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 | NOTIFY REPORT NOTIFY NOTIFY UNNOTICED NOTIFY
        1 | NOTIFY REPORT REPLACE REPLACE UNNOTICED REPLACE
        2 | RESTART RESTART REPLACE REPLACE MOVE REPLACE
        """)
    void workloadWithoutRetriesIsPromisedOnlyTheRestartsThatItsOptionsAskFor(int failureLimit, String outcomes) {
        RunRules rules = new RunRules(
                Optional.empty(),
                3,
                WorkloadState.RUNNING,
                false,
                true,
                false,
                false,
                false,
                Set.of(),
                false,
                NewPodRules.UNKNOWN,
                Optional.empty());
        SupervisorReport.Builder report = SupervisorReport.newBuilder()
                .setFailureLimit(failureLimit)
                .setOptions(job.options.setNeedsRank(true).setRestarts(failureLimit != 1));
        job.pods.replaceAll(pod -> new TestingPod(pod.uid())
                .labels(Map.of("app", "cart", "batch.kubernetes.io/job-completion-index", pod.uid()))
                .on(pod.node())
                .owner(pod.owner())
                .containers(pod.containers())
                .command(pod.command().with(rules))
                .fact());
        job.pods.forEach(pod -> job.agents.supervisors(
                pod.uid(), SupervisorReports.newBuilder().addReports(report).build()));

        assertThat(job.protection().forecasts().stream()
                        .map(each -> each.outcome().name()))
                .containsExactly(outcomes.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        100        | 0 | survives 100 more killed containers, refused pods or hand-overs.
        5          | 4 | survives one more killed container, refused pod or hand-over.
        0          | 0 | survives no killed container, refused pod or hand-over.
        2147483646 | 4 | in their pods, by themselves.
        """)
    void crashNamesTheFailuresThatTheWorkloadStillSurvives(long left, int restarts, String end) {
        job.lastPod(pod -> pod.containers(new PodFact.Containers(false, OptionalInt.empty(), restarts, "", true)));
        assertThat(forecast(Fault.CRASH, left, 0, false).follows()).endsWith(end);
    }

    @ParameterizedTest
    @CsvSource({"10, false, ''", "10, true, Set backoffLimitPerIndex", "80, false, Use a JobSet"})
    void lostNodeNamesABackOffThatGrowsWithItsRemedy(long seconds, boolean shared, String remedy) {
        Forecast lost = forecast(Fault.LOST_NODE, 100, seconds, shared);
        assertThat(lost.improve()).startsWith(remedy);
        assertThat(lost.follows().contains("at least " + seconds + " s")).isEqualTo(!remedy.isEmpty());
    }
}
