package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.ContainerStart.Readiness;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.Rerun;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateRunning;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads how far the start of one container has got. It compares only times of the same node. Pure.
 *
 * @param container the spec of that container
 */
record StartReader(PodStatus pod, PodSpec spec, Container container) {
    static final String RESTARTING = "RestartingAllContainers";

    /** A container waits for these reasons while its pod gets on. Every other reason names an error. */
    private static final Set<String> ON_ITS_WAY = Set.of("PodInitializing", "ContainerCreating", RESTARTING);

    ContainerStart read(Rerun rerun) {
        Optional<Instant> running = state().map(ContainerState::getRunning)
                .map(ContainerStateRunning::getStartedAt)
                .flatMap(ContainersReader::instant);
        Stage stage = stage();
        return new ContainerStart(
                stage,
                stage == Stage.PREPARING ? preparingSince() : running,
                probe().map(StartReader::allowedSeconds).orElse(0),
                probe().filter(this::hasEndedLastRun).isPresent(),
                condition("Ready", "False").isEmpty(),
                running.filter(this::becameUnreadyAfter).isPresent(),
                untilReady(),
                readiness(),
                rerun);
    }

    private Readiness readiness() {
        return spec.getContainers().stream()
                .flatMap(any -> Stream.ofNullable(any.getReadinessProbe()))
                .map(probe -> probe.getTcpSocket() == null ? Readiness.ANSWERS : Readiness.LISTENS)
                .max(Comparator.naturalOrder())
                .orElse(Readiness.UNPROBED);
    }

    private Optional<Duration> untilReady() {
        return condition("Ready", "True")
                .map(PodCondition::getLastTransitionTime)
                .flatMap(ContainersReader::instant)
                .flatMap(ready -> preparingSince().map(began -> Duration.between(began, ready)));
    }

    private Stage stage() {
        if (condition("AllContainersRestarting", "True").isPresent()) {
            return Stage.PREPARING;
        }
        if (state().map(ContainerState::getRunning).isPresent()) {
            boolean probing = probe().isPresent()
                    && status().map(ContainerStatus::getStarted).equals(Optional.of(false));
            return probing ? Stage.PROBING : Stage.STARTED;
        }
        if (status().isEmpty() && "Running".equals(pod.getPhase())) {
            return Stage.STARTED;
        }
        // After a restart in place, the other containers may still show why they waited before it.
        if (pod.getInitContainerStatuses().stream().anyMatch(this::isPreparing)) {
            return Stage.PREPARING;
        }
        if (pod.getInitContainerStatuses().stream().anyMatch(StartReader::isFailing)) {
            return Stage.DOWN;
        }
        return status().filter(its -> hasEnded(its) || waitsForAnError(its)).isPresent() ? Stage.DOWN : Stage.PREPARING;
    }

    /** Returns whether that init container runs, and is no sidecar. */
    private boolean isPreparing(ContainerStatus init) {
        return Optional.ofNullable(init.getState())
                        .map(ContainerState::getRunning)
                        .isPresent()
                && spec.getInitContainers().stream()
                        .anyMatch(its ->
                                its.getName().equals(init.getName()) && !"Always".equals(its.getRestartPolicy()));
    }

    /** An init container that has completed is no failure. */
    private static boolean isFailing(ContainerStatus init) {
        return waitsForAnError(init)
                || (hasEnded(init)
                        && !Objects.equals(init.getState().getTerminated().getExitCode(), 0));
    }

    private static boolean hasEnded(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .map(ContainerState::getTerminated)
                .filter(end -> !RESTARTING.equals(end.getReason()))
                .isPresent();
    }

    private static boolean waitsForAnError(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .map(ContainerState::getWaiting)
                .map(ContainerStateWaiting::getReason)
                .filter(reason -> !ON_ITS_WAY.contains(reason))
                .isPresent();
    }

    /** A restart in place keeps the pod's start time, so the latest of these times counts. */
    private Optional<Instant> preparingSince() {
        Stream<String> restarts = pod.getConditions().stream()
                .filter(condition -> condition.getType().equals("AllContainersRestarting"))
                .map(PodCondition::getLastTransitionTime);
        return Stream.of(
                        Stream.of(pod.getStartTime()),
                        restarts,
                        lastEnd().map(ContainerStateTerminated::getFinishedAt).stream())
                .flatMap(times -> times.filter(Objects::nonNull))
                .flatMap(time -> ContainersReader.instant(time).stream())
                .max(Comparator.naturalOrder());
    }

    /** The status does not say why the kubelet has killed a container, but the length of a run that was never ready does. */
    private boolean hasEndedLastRun(Probe probe) {
        Optional<Instant> began =
                lastEnd().map(ContainerStateTerminated::getStartedAt).flatMap(ContainersReader::instant);
        Optional<Instant> ended =
                lastEnd().map(ContainerStateTerminated::getFinishedAt).flatMap(ContainersReader::instant);
        if (began.isEmpty()
                || ended.isEmpty()
                || condition("Ready", "False").isEmpty()
                || becameUnreadyAfter(began.get())) {
            return false;
        }
        long seconds = Duration.between(began.get(), ended.get()).toSeconds();
        // The first attempt comes at any time within the first period.
        long earliest = allowedSeconds(probe) - ProbeTimes.attemptSeconds(probe) - ContainerStart.SLACK.toSeconds();
        long latest = allowedSeconds(probe)
                + ProbeTimes.attemptSeconds(probe)
                + Objects.requireNonNullElse(spec.getTerminationGracePeriodSeconds(), 0L)
                + ContainerStart.SLACK.toSeconds();
        return seconds >= earliest && seconds <= latest;
    }

    private boolean becameUnreadyAfter(Instant start) {
        return condition("Ready", "False")
                .map(PodCondition::getLastTransitionTime)
                .flatMap(ContainersReader::instant)
                .filter(at -> at.isAfter(start.plus(ContainerStart.SLACK)))
                .isPresent();
    }

    private static int allowedSeconds(Probe probe) {
        long seconds = Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0)
                + ProbeTimes.attempts(probe) * ProbeTimes.attemptSeconds(probe);
        return (int) Math.min(Integer.MAX_VALUE, seconds);
    }

    private Optional<Probe> probe() {
        return Optional.ofNullable(container.getStartupProbe());
    }

    private Optional<ContainerStateTerminated> lastEnd() {
        return state().map(ContainerState::getTerminated)
                .or(() -> status().map(ContainerStatus::getLastState).map(ContainerState::getTerminated));
    }

    private Optional<ContainerState> state() {
        return status().map(ContainerStatus::getState);
    }

    private Optional<ContainerStatus> status() {
        return pod.getContainerStatuses().stream()
                .filter(its -> its.getName().equals(container.getName()))
                .findFirst();
    }

    private Optional<PodCondition> condition(String type, String status) {
        return pod.getConditions().stream()
                .filter(condition -> condition.getType().equals(type) && status.equals(condition.getStatus()))
                .findFirst();
    }
}
