package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodDiagnosis.Kind;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RunOptions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeviceContainersTest {
    private static final String LABELLED =
            "command: [/var/run/fusebox/bin/fusebox-run, --, x], env: [{name: FUSEBOX_RUN_OPTIONS}]";
    private static final String GPUS = "resources: {limits: {nvidia.com/gpu: 8}}";

    private static PodFact pod(String annotations, String first, String second, String trainerState) {
        return PodReader.fact(Serialization.unmarshal(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: p, namespace: ns, uid: u, annotations: {%s}}
                spec:
                  restartPolicy: Never
                  initContainers: [{name: fusebox-agent, restartPolicy: Always}]
                  containers: [{name: daemon, %s}, {name: trainer, %s}]
                status: {phase: Running, containerStatuses: [{name: trainer, %s}]}
                """.formatted(annotations, expand(first), expand(second), trainerState), Pod.class));
    }

    private static String expand(String fields) {
        return fields.replace("LABELLED", LABELLED).replace("GPUS", GPUS).replace("NOTHING", "image: i");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            LABELLED                  | GPUS                                                          |         | DEVICES_NOT_WRAPPED
            LABELLED                  | resources: {claims: [{name: gpu}]}                            |         | DEVICES_NOT_WRAPPED
            LABELLED                  | GPUS                                                          | daemon  | DEVICES_NOT_WRAPPED
            command: [fusebox-run, x] | GPUS                                                          |         | DEVICES_NOT_WRAPPED
            LABELLED                  | resources: {limits: {cpu: 1, hugepages-2Mi: 2Mi, a.b/gpu: 0}} |         | WRAPPED_BY_GUESS
            LABELLED, GPUS            | GPUS                                                          |         | WRAPPED_BY_GUESS
            LABELLED                  | NOTHING                                                       | daemon  |
            LABELLED, GPUS            | NOTHING                                                       |         |
            command: [fusebox-run, x] | NOTHING                                                       |         |
            NOTHING                   | LABELLED, GPUS                                                | trainer |
            NOTHING                   | GPUS                                                          |         | DEVICES_NOT_WATCHED
            NOTHING                   | GPUS                                                          | trainer |
            NOTHING                   | NOTHING                                                       |         |
            """)
    void choiceOfTheContainerIsComparedWithTheDevices(
            String first, String second, @Nullable String named, @Nullable Kind expected) {
        String annotation = named == null ? "" : ContainersReader.APPLICATION + ": " + named;
        assertThat(pod(annotation, first, second, "state: {running: {}}").diagnoses().stream()
                        .map(PodDiagnosis::kind))
                .isEqualTo(Stream.ofNullable(expected).toList());
    }

    @Test
    void diagnosisNamesBothContainersAndTheAnnotation() {
        PodDiagnosis found =
                pod("", "LABELLED", "GPUS", "state: {running: {}}").diagnoses().getFirst();
        assertThat(found.cause()).contains("trainer holds the devices, but is not wrapped: daemon is");
        assertThat(found.remedy()).endsWith("kubectl.kubernetes.io/default-container: trainer");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GPUS    | state: {terminated: {exitCode: 1}}                                   | true
            GPUS    | state: {waiting: {}}, lastState: {terminated: {exitCode: 137}}       | true
            GPUS    | state: {running: {}}, lastState: {terminated: {exitCode: 137}}       | false
            GPUS    | state: {terminated: {exitCode: 0}}                                   | false
            GPUS    | state: {terminated: {exitCode: 137, reason: RestartingAllContainers}} | false
            NOTHING | state: {terminated: {exitCode: 1}}                                   | false
            """)
    void containerWithDevicesHasFailedUntilItRunsAgain(String trainer, String state, boolean failed) {
        PodFact pod = pod("", "LABELLED", trainer, state);
        assertThat(pod.diagnosis(Kind.DEVICE_CONTAINER_FAILED).isPresent()).isEqualTo(failed);
        assertThat(pod.live()).as("no burn and no repair follows").isTrue();
        assertThat(pod.containers().terminated()).isFalse();
    }

    @Test
    void optionsOfFuseboxRunComeFromBeforeTheCommandAndFromTheAnnotation() {
        String byHand = "command: [fusebox-run, --watch-ranks, --, train, --restarts=0]";
        String annotation = "fusebox.dev/run-options: '--save-within=1m --restarts=0'";
        assertThat(pod(annotation, "NOTHING", byHand, "ready: true").command().options())
                .isEqualTo(new RunOptions("trainer", true, true));
        assertThat(pod(annotation, "LABELLED", "NOTHING", "ready: true")
                        .command()
                        .options())
                .isEqualTo(new RunOptions("daemon", false, true));
    }
}
