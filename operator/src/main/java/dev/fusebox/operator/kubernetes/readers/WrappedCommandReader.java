package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.BuiltInProfile;
import dev.fusebox.operator.facts.RunOptions;
import dev.fusebox.operator.facts.WrappedCommand;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Probe;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads a container whose command the label {@code fusebox.dev/run} has wrapped. Whether that command needs its rank
 * comes from its supervisor's report instead. Pure.
 */
final class WrappedCommandReader {
    /** Admission and the plugin add this variable together with the supervisor. */
    private static final String OPTIONS_VARIABLE = "FUSEBOX_RUN_OPTIONS";

    private static final String PROFILE_LABEL = "fusebox.dev/group";

    private static final String OPTIONS_ANNOTATION = "fusebox.dev/run-options";

    /** The words between {@code fusebox-run} and the command. */
    private static final Pattern OWN_OPTIONS =
            Pattern.compile("fusebox-run[\"']?(?=\\s)(.*?)(\\s--\\s|$)", Pattern.DOTALL);

    private static final int DEFAULT_PERIOD_SECONDS = 10;
    private static final Pattern NO_RESTARTS = Pattern.compile("--restarts[=\\s]+0(\\s|$)");
    private static final Pattern OWN_LIMIT = Pattern.compile("(^|\\s)--?(restarts|give-up-after)[=\\s]");
    private static final Pattern CONTINUES = Pattern.compile("-on-join(?![=\\s]+burn)");

    private WrappedCommandReader() {}

    static Optional<WrappedCommand> read(
            ObjectMeta pod, Container container, Optional<ContainerStatus> status, WrappedCommand.ComesBack comesBack) {
        if (!isWrapped(container)) {
            return Optional.empty();
        }
        String options = LabelsAndAnnotations.annotations(pod).getOrDefault(OPTIONS_ANNOTATION, "");
        boolean ready = status.map(ContainerStatus::getReady).orElse(false);
        return Optional.of(new WrappedCommand(
                container.getName().intern(),
                Optional.empty(),
                !OWN_LIMIT.matcher(options).find(),
                ready ? OptionalLong.empty() : probeSeconds(container),
                ServerProbeReader.read(container),
                BuiltInProfile.named(LabelsAndAnnotations.labels(pod).getOrDefault(PROFILE_LABEL, ""))
                        .isPresent(),
                comesBack));
    }

    /** Returns the options of any container that names {@code fusebox-run}, also one that no label has wrapped. */
    static RunOptions options(ObjectMeta pod, Container container) {
        String line = Stream.concat(container.getCommand().stream(), container.getArgs().stream())
                .collect(Collectors.joining(" "));
        String own = OWN_OPTIONS
                .matcher(line)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("");
        String all = isWrapped(container)
                ? own + " " + LabelsAndAnnotations.annotations(pod).getOrDefault(OPTIONS_ANNOTATION, "")
                : own;
        return new RunOptions(
                container.getName().intern(),
                !NO_RESTARTS.matcher(all).find(),
                !CONTINUES.matcher(all).find());
    }

    private static boolean isWrapped(Container container) {
        return container.getEnv().stream().map(EnvVar::getName).anyMatch(OPTIONS_VARIABLE::equals);
    }

    private static OptionalLong probeSeconds(Container container) {
        return Stream.of(container.getStartupProbe(), container.getReadinessProbe())
                .filter(Objects::nonNull)
                .mapToLong(WrappedCommandReader::secondsToPass)
                .reduce(Long::sum);
    }

    private static long secondsToPass(Probe probe) {
        long period = Objects.requireNonNullElse(probe.getPeriodSeconds(), DEFAULT_PERIOD_SECONDS);
        return Objects.requireNonNullElse(probe.getInitialDelaySeconds(), 0)
                + period * Objects.requireNonNullElse(probe.getSuccessThreshold(), 1);
    }
}
