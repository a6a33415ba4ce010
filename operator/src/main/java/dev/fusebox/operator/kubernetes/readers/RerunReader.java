package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.Rerun;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads a pod's {@link Rerun}. It compares only times of the same node. Pure. */
record RerunReader(PodStatus pod, PodSpec spec) {
    Rerun read(List<Integer> otherRestarts) {

        return new Rerun(
                spec.getInitContainers().stream().anyMatch(RerunReader::runsOnce),
                spec.getContainers().stream()
                        .flatMap(container -> Stream.ofNullable(container.getLivenessProbe()))
                        .mapToLong(this::secondsToKill)
                        .max()
                        .orElse(0),
                failingInit().findAny().isPresent(),
                isUnreadySinceRestart(),
                otherRestarts);
    }

    /** Returns the init containers whose latest run has failed. */
    Stream<ContainerStatus> failingInit() {
        return pod.getInitContainerStatuses().stream()
                .filter(this::isOfInitContainer)
                .filter(init -> latestEnd(init)
                        .filter(end -> !Objects.equals(end.getExitCode(), 0)
                                && !StartReader.RESTARTING.equals(end.getReason()))
                        .isPresent());
    }

    private boolean isOfInitContainer(ContainerStatus status) {
        return spec.getInitContainers().stream()
                .anyMatch(init -> runsOnce(init) && init.getName().equals(status.getName()));
    }

    private static boolean runsOnce(Container init) {
        return !"Always".equals(init.getRestartPolicy());
    }

    private static Optional<ContainerStateTerminated> latestEnd(ContainerStatus container) {
        return Stream.of(container.getState(), container.getLastState())
                .filter(Objects::nonNull)
                .map(ContainerState::getTerminated)
                .filter(Objects::nonNull)
                .findFirst();
    }

    /** A hung process ignores SIGTERM, so the grace period counts. */
    private long secondsToKill(Probe liveness) {
        long graceSeconds = Optional.ofNullable(liveness.getTerminationGracePeriodSeconds())
                .or(() -> Optional.ofNullable(spec.getTerminationGracePeriodSeconds()))
                .orElse(0L);
        return ProbeTimes.attempts(liveness) * ProbeTimes.attemptSeconds(liveness) + graceSeconds;
    }

    private boolean isUnreadySinceRestart() {
        return since("AllContainersRestarting", "False")
                .flatMap(restart -> since("ContainersReady", "False")
                        .filter(unready -> !unready.isAfter(restart.plus(ContainerStart.SLACK))))
                .isPresent();
    }

    private Optional<Instant> since(String type, String status) {
        return pod.getConditions().stream()
                .filter(condition -> condition.getType().equals(type) && status.equals(condition.getStatus()))
                .findFirst()
                .map(PodCondition::getLastTransitionTime)
                .flatMap(ContainersReader::instant);
    }
}
