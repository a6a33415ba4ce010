package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.ContainerStart;
import dev.fusebox.operator.facts.ContainerStart.Stage;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.Rerun;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.facts.RunRules;
import dev.fusebox.operator.facts.WrappedCommand.ComesBack;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a pod's container statuses: which containers have ended, how, and whether the kubelet restarts them. Pure. */
final class ContainersReader {
    /** The annotation that names the application's container, as for kubectl. The default is the first container. */
    static final String APPLICATION = "kubectl.kubernetes.io/default-container";

    /** The program {@code fusebox-run}, as a word of a command line or of a script. */
    private static final Pattern SUPERVISOR = Pattern.compile("(^|[\\s/\"'])fusebox-run($|[\\s\"'])");

    /**
     * Orders the starts of a pod's containers, with the one that is furthest behind first. A container within its
     * startup probe comes before one that has crashed, because a restart of the pod would cost it its progress.
     */
    private static final Comparator<ContainerStart> FURTHEST_BEHIND = Comparator.comparing(
                    (ContainerStart start) -> List.of(Stage.PROBING, Stage.DOWN, Stage.PREPARING, Stage.STARTED)
                            .indexOf(start.stage()))
            .thenComparing(
                    start -> start.since().orElse(Instant.EPOCH).plusSeconds(start.probeSeconds()),
                    Comparator.reverseOrder());

    private final Pod pod;
    private final Optional<PodStatus> status;

    /** The containers other than sidecars and the agent. The pod is done when these have ended. */
    private final List<Container> workers;

    ContainersReader(Pod pod) {
        this.pod = pod;
        this.status = Optional.ofNullable(pod.getStatus());
        this.workers = pod.getSpec().getContainers().stream()
                .filter(c -> !c.getName().equals(PodReader.AGENT_CONTAINER))
                .toList();
    }

    /** Returns the containers' state. The end or restart of another container is not attributed to the application. */
    PodFact.Containers fact(boolean injected) {
        Optional<ContainerStatus> application = application().flatMap(this::status);
        boolean terminated = application.flatMap(ContainersReader::end).isPresent();
        RerunReader rerun = new RerunReader(status.orElseGet(PodStatus::new), pod.getSpec());
        Stream<ContainerStatus> restarting = Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream().filter(c -> "Always".equals(c.getRestartPolicy())))
                .filter(c -> end(c).filter(e -> comesBack(c, e)).isPresent())
                .flatMap(c -> status(c.getName()).stream());
        OptionalInt comingBack = Stream.concat(restarting, rerun.failingInit().filter(_ -> terminated))
                .mapToInt(c -> restarts(Optional.of(c)))
                .max();
        return new PodFact.Containers(
                terminated,
                comingBack,
                restarts(application),
                failure(),
                workers.stream().anyMatch(c -> !comesBack(c, 0)),
                hasUnhealthyDevice(),
                injected ? start(rerun.read(otherRestarts())) : ContainerStart.STARTED);
    }

    private List<Integer> otherRestarts() {
        return workers.stream()
                .map(Container::getName)
                .filter(name -> !application().equals(Optional.of(name)))
                .map(name -> restarts(status(name)))
                .toList();
    }

    /** A container that has ended for good is not starting. */
    private ContainerStart start(Rerun rerun) {
        return workers.stream()
                .filter(container ->
                        end(container).filter(end -> !comesBack(container, end)).isEmpty())
                .map(container ->
                        new StartReader(status.orElseGet(PodStatus::new), pod.getSpec(), container).read(rerun))
                .min(FURTHEST_BEHIND)
                .orElse(ContainerStart.STARTED);
    }

    /** The health Unknown is no fault: the kubelet also reports it while a device's driver restarts. */
    private boolean hasUnhealthyDevice() {
        return statuses()
                .flatMap(container -> container.getAllocatedResourcesStatus().stream())
                .flatMap(resource -> resource.getResources().stream())
                .anyMatch(device -> "Unhealthy".equals(device.getHealth()));
    }

    private static int restarts(Optional<ContainerStatus> container) {
        return container.map(ContainerStatus::getRestartCount).orElse(0);
    }

    /** Returns the state of the container that runs the pod's command. */
    CommandFact command() {
        Optional<Container> supervised =
                workers.stream().filter(ContainersReader::isSupervised).findFirst();
        Optional<ContainerStatus> container =
                supervised.map(Container::getName).or(this::application).flatMap(this::status);
        ObjectMeta metadata = pod.getMetadata();
        long graceSeconds = Objects.requireNonNullElse(metadata.getDeletionGracePeriodSeconds(), 0L);
        return new CommandFact(
                supervised.isPresent(),
                container
                        .map(ContainerStatus::getState)
                        .map(ContainerState::getRunning)
                        .isPresent(),
                container.flatMap(ContainersReader::end).isPresent(),
                Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), 0L),
                Optional.ofNullable(metadata.getDeletionTimestamp())
                        .flatMap(ContainersReader::instant)
                        .map(deadline -> new CommandFact.Deletion(deadline, graceSeconds)),
                supervised.flatMap(spec -> WrappedCommandReader.read(metadata, spec, container, comesBack(spec))),
                RunRules.NONE,
                false,
                false,
                supervised
                        .map(spec -> WrappedCommandReader.options(metadata, spec))
                        .orElse(RunOptions.NONE));
    }

    /** Returns whether the container's command line names {@code fusebox-run}. */
    static boolean isSupervised(Container container) {
        return Stream.concat(container.getCommand().stream(), container.getArgs().stream())
                .anyMatch(word -> word != null && SUPERVISOR.matcher(word).find());
    }

    static Optional<Instant> instant(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException invalid) {
            return Optional.empty();
        }
    }

    List<Container> workers() {
        return workers;
    }

    /** Returns how the container has failed, unless it runs again. A restart in place is no failure. */
    Optional<String> failure(Container container) {
        return end(container)
                .filter(end -> exitCode(end) != 0 && !"RestartingAllContainers".equals(end.getReason()))
                .map(end -> Objects.requireNonNullElse(end.getReason(), "Error") + ", exit code " + exitCode(end));
    }

    /** Returns the name of the application's container. */
    Optional<String> application() {
        return Optional.ofNullable(
                        LabelsAndAnnotations.annotations(pod.getMetadata()).get(APPLICATION))
                .or(() -> workers.stream().map(Container::getName).findFirst());
    }

    /** Returns the kubelet's word on each container that has ended, also if it runs again. Sidecars come last. */
    List<PodDiagnosis> ends() {
        return Stream.concat(pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
                .flatMap(container -> status(container.getName()).flatMap(its -> describeEnd(container, its)).stream())
                .map(text -> new PodDiagnosis(PodDiagnosis.Kind.CONTAINER_ENDED, text))
                .toList();
    }

    private Optional<String> describeEnd(Container container, ContainerStatus its) {
        int run = restarts(Optional.of(its)) + (end(its).isPresent() ? 1 : 0);
        String limit = Stream.of(container.getResources(), pod.getSpec().getResources())
                .filter(Objects::nonNull)
                .flatMap(resources -> Stream.ofNullable(resources.getLimits().get("memory")))
                .map(memory -> ", memory limit " + memory)
                .findFirst()
                .orElse(", no memory limit");
        return end(its).or(() -> Optional.ofNullable(its.getLastState()).map(ContainerState::getTerminated))
                .filter(end -> !"RestartingAllContainers".equals(end.getReason())
                        && (exitCode(end) != 0 || workers.contains(container)))
                .map(end -> "container " + container.getName() + " ended in run " + run + ": "
                        + Objects.requireNonNullElse(end.getReason(), "Error") + ", exit code " + exitCode(end)
                        + ("OOMKilled".equals(end.getReason()) ? limit : ""));
    }

    /** Returns whether the pod's work has ended. The phase shows this only after the sidecars have ended too. */
    boolean finished() {
        String phase = phase();
        return phase.equals("Succeeded")
                || phase.equals("Failed")
                || !workers.isEmpty()
                        && workers.stream()
                                .allMatch(c ->
                                        end(c).filter(e -> !comesBack(c, e)).isPresent());
    }

    /** Returns why the pod failed; empty if it has not ended or has succeeded. */
    private String failure() {
        if (!finished() || phase().equals("Succeeded")) {
            return "";
        }
        Optional<String> ofContainer = workers.stream()
                .flatMap(c -> end(c)
                        .filter(e -> exitCode(e) != 0)
                        .map(e -> c.getName() + " " + Objects.requireNonNullElse(e.getReason(), "Error")
                                + ", exit code " + exitCode(e))
                        .stream())
                .findFirst();
        return status.map(PodStatus::getReason).or(() -> ofContainer).orElse(phase().equals("Failed") ? "Failed" : "");
    }

    private String phase() {
        return status.map(PodStatus::getPhase).orElse("");
    }

    private Optional<ContainerStatus> status(String name) {
        return statuses().filter(c -> c.getName().equals(name)).findFirst();
    }

    private Stream<ContainerStatus> statuses() {
        return status.stream()
                .flatMap(s -> Stream.concat(s.getContainerStatuses().stream(), s.getInitContainerStatuses().stream()));
    }

    private Optional<ContainerStateTerminated> end(Container container) {
        return status(container.getName()).flatMap(ContainersReader::end);
    }

    /** Returns the last termination of a container that is not running, including one in back-off. */
    private static Optional<ContainerStateTerminated> end(ContainerStatus container) {
        return Stream.of(Optional.ofNullable(container.getState()), Optional.ofNullable(container.getLastState()))
                .flatMap(Optional::stream)
                .takeWhile(s ->
                        container.getState() == null || container.getState().getRunning() == null)
                .flatMap(s -> Optional.ofNullable(s.getTerminated()).stream())
                .findFirst();
    }

    /** Returns whether the kubelet restarts the container. A restart in place overrides every restart policy. */
    private boolean comesBack(Container container, ContainerStateTerminated end) {
        return "RestartingAllContainers".equals(end.getReason())
                || status.stream()
                        .flatMap(s -> s.getConditions().stream())
                        .anyMatch(c -> c.getType().equals("AllContainersRestarting") && "True".equals(c.getStatus()))
                || comesBack(container, exitCode(end));
    }

    private ComesBack comesBack(Container container) {
        if (comesBack(container, 0) && comesBack(container, 1)) {
            return ComesBack.ALWAYS;
        }
        return comesBack(container, 1) || !container.getRestartPolicyRules().isEmpty()
                ? ComesBack.SOMETIMES
                : ComesBack.NEVER;
    }

    /** Returns whether the kubelet restarts the container after that exit code. */
    private boolean comesBack(Container container, int exitCode) {
        String policy = Optional.ofNullable(container.getRestartPolicy())
                .or(() -> Optional.ofNullable(pod.getSpec().getRestartPolicy()))
                .orElse("Always");
        return policy.equals("Always")
                || policy.equals("OnFailure") && exitCode != 0
                || container.getRestartPolicyRules().stream()
                        .flatMap(rule -> Optional.ofNullable(rule.getExitCodes()).stream())
                        .anyMatch(on ->
                                on.getOperator().equals("In") == on.getValues().contains(exitCode));
    }

    private static int exitCode(ContainerStateTerminated end) {
        return Objects.requireNonNullElse(end.getExitCode(), 1);
    }
}
