package dev.fusebox.operator.hub;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.RemediationPolicy.Mode;
import dev.fusebox.operator.facts.RemediationPolicy.PodAction;
import dev.fusebox.operator.facts.TestingPolicy;
import dev.fusebox.operator.health.model.Protection;
import dev.fusebox.operator.repair.Task;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each fault is played with agents of 0.6.0, where it leads to a write, and with those of 0.5.0. */
class OldAgentRepairsTest {
    private static final int SIZE = 4;
    private static final int LAST = SIZE - 1;

    private static TestingJob running(TestingPolicy policy, String version) {
        TestingJob job = new TestingJob(SIZE, policy.policy(), version);
        for (int pod = 0; pod < SIZE; pod++) {
            job.receive(new HubInput.NodeChanged(NodeFact.healthyWorker("node-" + pod, NodeStanding.NONE)));
        }
        job.start(TestingJob.GAP_MILLIS);
        job.run(10_000);
        return job;
    }

    private static TestingPolicy replacing() {
        return new TestingPolicy(Mode.ENFORCE).pod(PodAction.NONE).replace();
    }

    private static String firstWrite(TestingJob job) {
        job.run(120_000);
        return job.tasks.stream()
                .filter(work -> !(work instanceof Task.Ask || work instanceof Task.UpdateHistory))
                .map(work -> work instanceof Task.Repair repair
                        ? repair.situation().action().name()
                        : work.getClass().getSimpleName())
                .findFirst()
                .orElse("nothing");
    }

    @ParameterizedTest
    @CsvSource({"0.6.0, EVICT, Evict", "0.6.0, RESTART, Restart", "0.5.0, EVICT, nothing", "0.5.0, RESTART, nothing"})
    void failedApplicationIsRepairedOnlyWithoutOldAgents(String version, PodAction action, String write) {
        TestingJob job = running(new TestingPolicy(Mode.ENFORCE).pod(action), version);
        job.failCheck(LAST);
        assertThat(firstWrite(job)).isEqualTo(write);
    }

    @ParameterizedTest
    @CsvSource({"0.6.0, Evict", "0.5.0, nothing"})
    void lostPodIsReplacedOnlyWithoutOldAgents(String version, String write) {
        TestingJob job = running(replacing(), version);
        job.detach(LAST);
        job.receive(new HubInput.NodeDeleted("node-" + LAST));
        job.burn();
        assertThat(firstWrite(job)).isEqualTo(write);
    }

    @ParameterizedTest
    @CsvSource({"0.6.0, WriteRecord", "0.5.0, nothing"})
    void crashGoesIntoTheRecordOfItsNodeOnlyWithoutOldAgents(String version, String write) {
        TestingJob job = running(replacing(), version);
        job.crash();
        assertThat(firstWrite(job)).isEqualTo(write);
    }

    @Test
    void forecastOfAGroupWithOldAgentsPromisesNothing() {
        List<Protection.Forecast> forecasts = running(new TestingPolicy(Mode.OBSERVE), "0.5.0")
                .state()
                .protection()
                .forecasts();

        assertThat(forecasts).hasSize(Protection.Fault.values().length).allSatisfy(forecast -> {
            assertThat(forecast.outcome()).isEqualTo(Protection.Outcome.UNKNOWN);
            assertThat(forecast.improve()).isEqualTo("Replace the pods that the condition Stalled names.");
        });
    }
}
