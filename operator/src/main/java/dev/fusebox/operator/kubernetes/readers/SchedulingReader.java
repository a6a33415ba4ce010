package dev.fusebox.operator.kubernetes.readers;

import static java.util.Objects.requireNonNullElse;

import dev.fusebox.operator.facts.Scheduling;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.Toleration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads what a pod asks of its node, and whether the node has refused it. Pure. */
final class SchedulingReader {
    /** The annotations by which JobSet and Kueue keep a job's pods in one domain of the cluster. */
    private static final Set<String> ONE_DOMAIN =
            Set.of("alpha.jobset.sigs.k8s.io/exclusive-topology", "kueue.x-k8s.io/podset-required-topology");

    /** The reasons with which containerd and Docker end a container that they could not start. */
    private static final Set<String> NOT_STARTED = Set.of("StartError", "ContainerCannotRun");

    /**
     * Only the runtime's message shows that the pod's template is at fault: its memory limit is too low, its command, user
     * or working directory is wrong, or its image needs a newer driver. A failed mount is not listed, because a
     * node that has lost a file of its driver causes the same message as a wrong subPath.
     */
    private static final Set<String> OWN_FAULTS = Set.of(
            "OOM",
            "exec: \"",
            "chdir to cwd",
            "unsatisfied condition: cuda",
            "executable file",
            "no command specified",
            "unable to find user",
            "no users found");

    private SchedulingReader() {}

    static Scheduling read(Pod pod) {
        boolean followsPeers =
                ONE_DOMAIN.stream().anyMatch(LabelsAndAnnotations.annotations(pod.getMetadata())::containsKey)
                        || Optional.ofNullable(pod.getSpec().getAffinity())
                                .map(Affinity::getPodAffinity)
                                .filter(near -> !near.getRequiredDuringSchedulingIgnoredDuringExecution()
                                        .isEmpty())
                                .isPresent();
        Optional<PodStatus> status = Optional.ofNullable(pod.getStatus());
        Optional<Instant> refused = status.flatMap(SchedulingReader::refusedAt);
        Optional<Instant> notCreated = status.filter(SchedulingReader::lacksContainer)
                .map(PodStatus::getStartTime)
                .flatMap(ContainersReader::instant);
        return new Scheduling(
                pod.getSpec().getTolerations().stream()
                        .filter(its -> Set.of("", "NoSchedule").contains(requireNonNullElse(its.getEffect(), "")))
                        .map(SchedulingReader::text)
                        .collect(Collectors.toUnmodifiableSet()),
                followsPeers,
                pod.getSpec().getVolumes().stream()
                        .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
                        .flatMap(claim -> Stream.ofNullable(claim.getClaimName()))
                        .toList(),
                DeviceContainers.devices(pod.getSpec().getContainers().stream()
                        .flatMap(container -> Stream.ofNullable(container.getResources()))
                        .map(ResourceRequirements::getLimits)),
                Optional.ofNullable(pod.getMetadata().getCreationTimestamp()).flatMap(ContainersReader::instant),
                refused.or(() -> notCreated),
                refused.isEmpty() && notCreated.isPresent());
    }

    private static String text(Toleration toleration) {
        String key = requireNonNullElse(toleration.getKey(), "");
        return ("Exists".equals(toleration.getOperator())
                        ? key
                        : key + "=" + requireNonNullElse(toleration.getValue(), ""))
                .intern();
    }

    /**
     * A wrong image and a missing Secret leave a container waiting, and are not read here. A lack of processors or
     * memory at admission comes from a race with the scheduler, while a lack of devices comes from the node.
     */
    private static Optional<Instant> refusedAt(PodStatus status) {
        String reason = requireNonNullElse(status.getReason(), "");
        if (reason.equals("UnexpectedAdmissionError") || (reason.startsWith("OutOf") && reason.contains("/"))) {
            return Optional.ofNullable(status.getStartTime()).flatMap(ContainersReader::instant);
        }
        return containers(status)
                .flatMap(container -> lastEnd(container).stream())
                .filter(end -> NOT_STARTED.contains(requireNonNullElse(end.getReason(), "")))
                .filter(end -> mayBeFaultOfNode(end.getMessage()))
                .flatMap(end -> Optional.ofNullable(end.getFinishedAt()).flatMap(ContainersReader::instant).stream())
                .findFirst();
    }

    /** CRI-O runs a GPU's hook at a container's creation, and containerd looks for its devices then. */
    private static boolean lacksContainer(PodStatus status) {
        return containers(status)
                .flatMap(container -> Stream.ofNullable(container.getState()))
                .flatMap(state -> Stream.ofNullable(state.getWaiting()))
                .anyMatch(
                        wait -> "CreateContainerError".equals(wait.getReason()) && mayBeFaultOfNode(wait.getMessage()));
    }

    private static boolean mayBeFaultOfNode(@Nullable String message) {
        return OWN_FAULTS.stream().noneMatch(requireNonNullElse(message, "")::contains);
    }

    private static Stream<ContainerStatus> containers(PodStatus status) {
        return Stream.concat(status.getInitContainerStatuses().stream(), status.getContainerStatuses().stream());
    }

    private static Optional<ContainerStateTerminated> lastEnd(ContainerStatus container) {
        return Optional.ofNullable(container.getState())
                .filter(state -> state.getRunning() == null)
                .flatMap(state -> Optional.ofNullable(state.getTerminated())
                        .or(() -> Optional.ofNullable(container.getLastState()).map(ContainerState::getTerminated)));
    }
}
