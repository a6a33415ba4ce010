package dev.fusebox.operator.kubernetes.readers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.Scheduling;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SchedulingReaderTest {
    private static final Instant STARTED = Instant.parse("2026-01-01T00:00:00Z");
    private static final Instant ENDED = STARTED.plusSeconds(5);
    private static final String DRIVER_ERROR = "error running prestart hook #0: nvidia-container-cli: device error";

    private static Scheduling read(String annotations, String spec, String status) {
        return SchedulingReader.read(
                Serialization.unmarshal("""
                metadata: {name: p, annotations: {%s}}
                spec: {%s}
                status: {startTime: '%s', %s}
                """.formatted(annotations, spec, STARTED, status), Pod.class));
    }

    private static Optional<Instant> refusedAt(String status) {
        return read("", "", status).refusedAt();
    }

    private static Optional<Instant> containerRefusedAt(String states) {
        return refusedAt("containerStatuses: [{name: main, " + states + "}]");
    }

    private static String ended(String reason, String message) {
        return "{terminated: {reason: %s, message: '%s', finishedAt: '%s'}}".formatted(reason, message, ENDED);
    }

    @Test
    void devicesOfAllContainersAreAddedUp() {
        String container = "{resources: {limits: {nvidia.com/gpu: 4, rdma/hca: 0, cpu: 2}}}";

        assertThat(read("", "containers: [" + container + ", " + container + ", {}]", "")
                        .devices())
                .isEqualTo(Map.of("nvidia.com/gpu", 8L));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UnexpectedAdmissionError", "OutOfnvidia.com/gpu"})
    void podThatTheKubeletRejectsForItsDevicesIsRefused(String reason) {
        assertThat(refusedAt("phase: Failed, reason: " + reason)).contains(STARTED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"StartError", "ContainerCannotRun"})
    void containerThatTheRuntimeCannotStartIsRefusedUntilItRuns(String reason) {
        String end = ended(reason, DRIVER_ERROR);

        assertThat(containerRefusedAt("state: " + end)).contains(ENDED);
        assertThat(refusedAt("initContainerStatuses: [{name: init, state: " + end + "}]"))
                .contains(ENDED);
        assertThat(containerRefusedAt("state: {waiting: {reason: CrashLoopBackOff}}, lastState: " + end))
                .contains(ENDED);
        assertThat(containerRefusedAt("state: {running: {}}, lastState: " + end))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ErrImagePull", "ImagePullBackOff", "InvalidImageName", "CreateContainerConfigError"})
    void wrongImageOrMissingSecretIsNoRefusal(String reason) {
        assertThat(containerRefusedAt("state: {waiting: {reason: " + reason + "}}"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "exec: \"python\": executable file not found in $PATH",
                "exec: \"/app/run\": stat /app/run: no such file or directory",
                "chdir to cwd (\"/data\") set in config.json failed: permission denied",
                "nvidia-container-cli: requirement error: unsatisfied condition: cuda>=12.8"
            })
    void wrongImageOrTemplateIsNoRefusal(String error) {
        String message = "OCI runtime create failed: runc create failed: unable to start container process: " + error;

        assertThat(containerRefusedAt("state: " + ended("StartError", message))).isEmpty();
    }

    @Test
    void containerThatTheRuntimeCannotCreateIsARefusalThatMayPassUnlessItsTemplateIsWrong() {
        String status =
                "containerStatuses: [{name: main, state: {waiting: {reason: CreateContainerError, message: '%s'}}}]";

        Scheduling lacksDevice =
                read("", "", status.replace("%s", "CDI device injection failed: unresolvable CDI devices"));
        assertThat(lacksDevice.refusedAt()).contains(STARTED);
        assertThat(lacksDevice.refusalMayPass()).isTrue();
        assertThat(refusedAt(status.replace("%s", "executable file `python` not found in $PATH")))
                .isEmpty();
    }

    @Test
    void failedMountIsARefusal() {
        String message = "error mounting \"/usr/lib/libcuda.so.1\" to rootfs at \"/lib/libcuda.so.1\": not a directory";

        assertThat(containerRefusedAt("state: " + ended("StartError", message))).isPresent();
    }

    @Test
    void ownMemoryLimitIsNoRefusal() {
        String tooLow = "container init was OOM-killed (memory limit too low?)";

        assertThat(containerRefusedAt("state: " + ended("OOMKilled", ""))).isEmpty();
        assertThat(containerRefusedAt("state: " + ended("StartError", tooLow))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"OutOfcpu", "OutOfmemory", "OutOfpods", "Preempting", "Evicted", "NodeShutdown"})
    void podThatTheKubeletEndsForAnotherReasonIsNotRefused(String reason) {
        assertThat(refusedAt("phase: Failed, reason: " + reason)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PreemptionByScheduler", "EvictionByEvictionAPI"})
    void preemptionOrDrainIsNoRefusal(String reason) {
        assertThat(refusedAt("conditions: [{type: DisruptionTarget, status: 'True', reason: " + reason
                        + "}], containerStatuses: [{name: main, state: " + ended("Error", "") + "}]"))
                .isEmpty();
    }

    @Test
    void onlyTolerationsThatApplyToNoScheduleAreKept() {
        String spec = "tolerations: [{key: a, value: b}, {key: c, operator: Exists, effect: NoSchedule},"
                + " {key: d, operator: Exists, effect: NoExecute}, {operator: Exists}]";

        assertThat(read("", spec, "").tolerations()).containsExactlyInAnyOrder("a=b", "c", "");
    }

    @Test
    void podFollowsItsPeersOnlyUnderARequiredTopologyOrAffinity() {
        String affinity = "affinity: {podAffinity: {%sDuringSchedulingIgnoredDuringExecution: [{}]}}";

        assertThat(read("kueue.x-k8s.io/podset-required-topology: rack", "", "").followsPeers())
                .isTrue();
        assertThat(read("", affinity.replace("%s", "required"), "").followsPeers())
                .isTrue();
        assertThat(read("", affinity.replace("%s", "preferred"), "")).isEqualTo(Scheduling.PLAIN);
    }
}
