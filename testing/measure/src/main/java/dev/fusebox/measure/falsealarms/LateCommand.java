package dev.fusebox.measure.falsealarms;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.command.Progress;
import dev.fusebox.harness.loopback.LoopbackAgent;
import dev.fusebox.harness.loopback.LoopbackGroup;
import dev.fusebox.harness.observe.Alarm;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.measure.setup.ClusterOptions;
import dev.fusebox.measure.setup.ReservedCluster;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts the agents of a group one after the other. */
@picocli.CommandLine.Command(
        name = "late",
        sortOptions = false,
        description =
                "Starts the agents of one group one after the other, over minutes. The exit code is 0 if the group is"
                        + " intact when the last one is there, and nobody was told of a failure.")
final class LateCommand implements Callable<Integer> {
    private static final Duration BUILD = Duration.ofMinutes(20);
    private static final Duration LAST = Duration.ofMinutes(3);
    private static final List<String> ALARMS = List.of(" BURN ", " DOWN ", " SUSPECT ");

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "5", description = "from the first to the last (5)")
    private int minutes;

    @Option(names = "--standalone", description = "without Kubernetes: processes on loopback with one roster file")
    private boolean standalone;

    @Override
    public Integer call() {
        within("--minutes", minutes, 0, 60);
        Duration step = Duration.ofMinutes(minutes).dividedBy(options.members() - 1L);
        return (standalone ? onLoopback(step) : inTheCluster(step)) ? 0 : 1;
    }

    private boolean inTheCluster(Duration step) {
        try (ReservedCluster fixture = options.startCluster();
                SampleGroup group = new SampleGroup(fixture, SampleWorkload.Owner.STATEFUL_SET)) {
            long fromNanos = System.nanoTime();
            group.start(options.members(), item -> delay(item, step));
            Optional<GroupState> intact =
                    group.intact(options.members(), Duration.ofMinutes(minutes).plus(LAST));
            List<Alarm> alarms = group.alarms(fromNanos, System.nanoTime());
            Set<String> burns = group.incidents();
            options.logs().ifPresent(folder -> group.keepLogs(folder.resolve("late")));
            burns.forEach(cause -> System.out.println("burnt: " + cause));
            alarms.forEach(alarm -> System.out.println(alarm.line(fromNanos)));
            return report(
                    intact.map(state -> (state.arrivedNanos() - fromNanos) / 1_000_000_000),
                    burns.size() + alarms.size());
        }
    }

    /** Adds an init container that delays each agent by its pod's index in the StatefulSet. */
    private static void delay(HasMetadata item, Duration step) {
        if (item instanceof Deployment deployment) {
            List<Container> containers =
                    deployment.getSpec().getTemplate().getSpec().getInitContainers();
            Container late = new ContainerBuilder()
                    .withName("late")
                    .withImage(NoisyNeighbours.IMAGE)
                    .withImagePullPolicy("Never")
                    .withCommand("/bin/sh", "-c", "sleep $((${HOSTNAME##*-} * " + step.toSeconds() + "))")
                    .withSecurityContext(containers.getFirst().getSecurityContext())
                    .build();
            deployment
                    .getSpec()
                    .getTemplate()
                    .getSpec()
                    .setInitContainers(
                            Stream.concat(Stream.of(late), containers.stream()).toList());
        }
    }

    private boolean onLoopback(Duration step) {
        Progress progress = new Progress(System.nanoTime(), System.err);
        Path home = Path.of(new Command(
                        List.of(options.root()
                                .resolve("tools/launch/build-agent")
                                .toString()),
                        Map.of())
                .runWithProgress(BUILD)
                .strip());
        Path folder = options.logs().orElseGet(LateCommand::scratch);
        try (LoopbackGroup group = new LoopbackGroup(folder, options.members())) {
            long fromNanos = System.nanoTime();
            for (int i = 0; i < options.members(); i++) {
                Pause.until(fromNanos + step.multipliedBy(i).toNanos());
                group.start(i, home);
                progress.step("agent " + (i + 1) + " of " + options.members() + " started");
            }
            boolean intact = LoopbackGroup.within(
                    LAST,
                    () -> group.running().stream()
                            .allMatch(agent -> !agent.logged("fuse intact").isEmpty()));
            long seconds = (System.nanoTime() - fromNanos) / 1_000_000_000;
            List<String> alarms =
                    group.running().stream().flatMap(LateCommand::alarms).toList();
            alarms.forEach(System.out::println);
            return report(intact ? Optional.of(seconds) : Optional.empty(), alarms.size());
        }
    }

    private static Stream<String> alarms(LoopbackAgent agent) {
        return ALARMS.stream()
                .flatMap(word -> agent.eventsWith(word).stream())
                .map(line -> agent.member().id() + ": " + line);
    }

    private static boolean report(Optional<Long> intactAfterSeconds, int alarms) {
        System.out.printf(
                Locale.ROOT,
                "late: %s, %d pieces of bad news%n",
                intactAfterSeconds
                        .map(seconds -> "intact with all after " + seconds + " s")
                        .orElse("never intact with all"),
                alarms);
        return intactAfterSeconds.isPresent() && alarms == 0;
    }

    private static Path scratch() {
        try {
            return Files.createTempDirectory("fusebox-late");
        } catch (IOException failure) {
            throw new CommandFailure("no temporary folder: " + failure.getMessage(), failure);
        }
    }
}
