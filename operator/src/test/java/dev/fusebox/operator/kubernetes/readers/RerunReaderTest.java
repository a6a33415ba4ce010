package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.Rerun;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

/** A pod as charts have it: an init container, a reloader, and then the server. Times are written as {@code @MM:SS}. */
class RerunReaderTest {
    private static final String RUNS = "restartCount: 0, started: true, state: {running: {startedAt: @00:10}}";
    private static final String PREPARED = "state: {terminated: {exitCode: 0, startedAt: @00:01, finishedAt: @00:08}}";
    private static final String REMOVED =
            "restartCount: 1, state: {waiting: {reason: PodInitializing}}, lastState: {terminated: {reason: RestartingAllContainers}}";

    private static PodFact.Containers containers(String init, String reloader, String server, String conditions) {
        String yaml = """
                metadata: {name: p, namespace: n, uid: u}
                spec:
                  terminationGracePeriodSeconds: 30
                  initContainers: [{name: prepare}, {name: fusebox-agent, restartPolicy: Always}]
                  containers:
                  - {name: reloader}
                  - {name: server, startupProbe: {failureThreshold: 60}, livenessProbe: {periodSeconds: 20}}
                status:
                  conditions: [%s]
                  initContainerStatuses: [{name: prepare, %s}]
                  containerStatuses: [{name: reloader, %s}, {name: server, %s}]
                """.formatted(conditions, init, reloader, server);
        return PodReader.fact(Serialization.unmarshal(
                        "---\n" + yaml.replaceAll("@(\\d\\d:\\d\\d)", "'2026-01-01T00:$1Z'"), Pod.class))
                .containers();
    }

    private static String restartedAndUnreadySince(String time) {
        return "{type: AllContainersRestarting, status: 'False', lastTransitionTime: @10:00}, {type: ContainersReady, status: 'False', lastTransitionTime: @"
                + time + "}";
    }

    @Test
    void restartRunsTheInitContainerAndALivenessProbeTakesItsGracePeriodToo() {
        Rerun rerun = containers(PREPARED, RUNS, RUNS, "").start().rerun();

        assertThat(rerun.runsInit()).isTrue();
        assertThat(rerun.livenessSeconds()).isEqualTo(90);
        assertThat(rerun.initFails()).isFalse();
    }

    @Test
    void podIsStartingWhileItsSecondContainerIsEvenIfTheFirstHasCrashed() {
        String replays = "restartCount: 2, started: false, state: {running: {startedAt: @20:00}}";
        PodFact.Containers containers =
                containers(PREPARED, "restartCount: 1, state: {terminated: {exitCode: 1}}", replays, "");

        assertThat(containers.start().stage()).isEqualTo(Stage.PROBING);
        assertThat(containers.start().probeSeconds()).isEqualTo(600);
        assertThat(containers.restartsOfEach()).containsExactly(1, 2);
    }

    @Test
    void serverThatHasPassedItsStartupProbeKeepsThatTimeBesideAContainerWithoutOne() {
        assertThat(containers(PREPARED, RUNS, RUNS, "").start().probeSeconds()).isEqualTo(600);
    }

    @Test
    void initContainerThatFailsAtASecondRunStrandsThePodAndItsRestartsCount() {
        String fails =
                "restartCount: 6, state: {waiting: {reason: CrashLoopBackOff}}, lastState: {terminated: {exitCode: 1}}";
        PodFact.Containers containers = containers(fails, REMOVED, REMOVED, restartedAndUnreadySince("09:40"));

        assertThat(containers.isStranded()).isTrue();
        assertThat(containers.comingBack()).hasValue(6);
        assertThat(containers.start().rerun().unreadySinceRestart()).isTrue();
    }

    @Test
    void initContainerThatRunsAfterARestartInPlaceStrandsNothing() {
        String runs = "state: {running: {}}, lastState: {terminated: {exitCode: 137, reason: RestartingAllContainers}}";

        assertThat(containers(runs, REMOVED, REMOVED, "").isStranded()).isFalse();
    }

    @Test
    void podThatWasReadyAfterItsRestartHasComeBack() {
        assertThat(containers(PREPARED, RUNS, RUNS, restartedAndUnreadySince("15:00"))
                        .start()
                        .rerun()
                        .unreadySinceRestart())
                .isFalse();
    }
}
