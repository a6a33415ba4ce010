package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartReaderTest {
    private static final String PREPARED = "state: {terminated: {exitCode: 0}}";

    /** The startup probe allows ten minutes. Times are written as {@code @MM:SS}. */
    private static ContainerStart start(String application, String init, String conditions) {
        String yaml = """
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  terminationGracePeriodSeconds: 30
                  initContainers: [{name: prepare}, {name: fusebox-agent, restartPolicy: Always}]
                  containers: [{name: app, startupProbe: {initialDelaySeconds: 100, failureThreshold: 50}}]
                status:
                  startTime: @00:00
                  conditions: [%s]
                  containerStatuses: [{name: app, %s}]
                  initContainerStatuses: [{name: prepare, %s}]
                """.formatted(conditions, application, init);
        return PodReader.fact(Serialization.unmarshal(
                        "---\n" + yaml.replaceAll("@(\\d\\d:\\d\\d)", "'2026-01-01T00:$1Z'"), Pod.class))
                .containers()
                .start();
    }

    private static String unreadySince(String time) {
        return "{type: Ready, status: 'False', lastTransitionTime: @" + time + "}";
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PREPARING | state: {waiting: {reason: PodInitializing}}                    | state: {running: {}}
            PREPARING | state: {waiting: {reason: ContainerCreating}}                  | state: {terminated: {exitCode: 0}}
            PREPARING | state: {terminated: {reason: RestartingAllContainers}}         | state: {waiting: {reason: RestartingAllContainers}}
            PREPARING | state: {waiting: {reason: CrashLoopBackOff}}                   | state: {running: {}}
            PROBING   | started: false, state: {running: {}}                           | state: {terminated: {exitCode: 0}}
            STARTED   | started: true, state: {running: {}}                            | state: {terminated: {exitCode: 0}}
            DOWN      | state: {terminated: {exitCode: 0}}                             | state: {terminated: {exitCode: 0}}
            DOWN      | state: {waiting: {reason: CrashLoopBackOff}}                   | state: {terminated: {exitCode: 0}}
            DOWN      | state: {waiting: {reason: ImagePullBackOff}}                   | state: {terminated: {exitCode: 0}}
            DOWN      | state: {waiting: {reason: PodInitializing}}                    | state: {terminated: {exitCode: 1}}
            DOWN      | state: {waiting: {reason: PodInitializing}}                    | state: {waiting: {reason: CrashLoopBackOff}}
            """)
    void stageFollowsTheStatesOfTheApplicationAndItsInitContainers(Stage stage, String application, String init) {
        assertThat(start(application, init, "").stage()).isEqualTo(stage);
    }

    @Test
    void podPreparesAgainFromTheBeginningOfARestartInPlace() {
        ContainerStart start = start(
                "started: true, state: {running: {startedAt: @00:05}}",
                PREPARED,
                "{type: AllContainersRestarting, status: 'True', lastTransitionTime: @40:00}");

        assertThat(start.stage()).isEqualTo(Stage.PREPARING);
        assertThat(start.since()).contains(Instant.parse("2026-01-01T00:40:00Z"));
        assertThat(start.probeSeconds()).isEqualTo(600);
    }

    @Test
    void timeUntilReadyCountsFromThePodsStartWhileThePodIsReady() {
        String running = "started: true, state: {running: {startedAt: @10:00}}";

        assertThat(start(running, PREPARED, unreadySince("12:00").replace("False", "True"))
                        .untilReady())
                .contains(Duration.ofMinutes(12));
        assertThat(start(running, PREPARED, unreadySince("12:00")).untilReady()).isEmpty();
    }

    @Test
    void podHasLostItsReadinessOnlyIfThatHappenedInTheCurrentRun() {
        String running = "started: true, state: {running: {startedAt: @10:00}}";

        assertThat(start(running, PREPARED, unreadySince("11:00")).lostReadiness())
                .isTrue();
        assertThat(start(running, PREPARED, unreadySince("10:01")).lostReadiness())
                .isFalse();
        assertThat(start(running, PREPARED, unreadySince("10:01")).ready()).isFalse();
        assertThat(start(running, PREPARED, "").ready()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "10:55, 00:00, true",
        "11:30, 00:00, true",
        "09:00, 00:00, false",
        "30:00, 00:00, false",
        "10:55, 10:55, false"
    })
    void lastRunOutlastedItsProbeIfItWasNeverReadyAndEndedWhenTheTimeWasUp(
            String ended, String unready, boolean outlasted) {
        String application = "started: false, state: {running: {startedAt: @" + ended
                + "}}, lastState: {terminated: {exitCode: 143, startedAt: @01:00, finishedAt: @" + ended + "}}";

        assertThat(start(application, PREPARED, unreadySince(unready)).outlastedProbe())
                .isEqualTo(outlasted);
    }
}
