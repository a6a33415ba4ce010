package dev.fusebox.measure.falsealarms;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.Alarm;
import dev.fusebox.harness.observe.GroupState;
import dev.fusebox.measure.setup.ClusterOptions;
import dev.fusebox.measure.setup.ReservedCluster;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Starts groups in a namespace in which a LimitRange throttles containers without CPU settings. */
@Command(
        name = "starts",
        sortOptions = false,
        description =
                "Starts a group again and again in a namespace whose LimitRange gives containers so much CPU and no"
                        + " more. The exit code is 0 if each became whole and none burnt.")
final class StartsCommand implements Callable<Integer> {
    private static final Duration INTACT_TIMEOUT = Duration.ofMinutes(5);

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Option(names = "--runs", paramLabel = "N", defaultValue = "10", description = "starts (10)")
    private int runs;

    @Option(names = "--cpu", paramLabel = "CPU", defaultValue = "100m", description = "of each container (100m)")
    private String cpu = "";

    @Option(
            names = "--settle",
            paramLabel = "SECONDS",
            defaultValue = "30",
            description = "how long a group is watched once it is whole (30)")
    private int settleSeconds;

    @Override
    public Integer call() {
        within("--runs", runs, 1, 1_000);
        within("--settle", settleSeconds, 0, 3_600);
        ClusterOptions.cpu("--cpu", cpu);
        int burns = 0;
        int intact = 0;
        try (ReservedCluster fixture = options.startCluster()) {
            for (int run = 1; run <= runs; run++) {
                try (SampleGroup group = new SampleGroup(fixture, SampleWorkload.Owner.DEPLOYMENT)) {
                    group.limit(cpu);
                    long fromNanos = System.nanoTime();
                    group.start(options.members(), item -> {});
                    Optional<GroupState> first = group.intact(options.members(), INTACT_TIMEOUT);
                    Pause.sleep(Duration.ofSeconds(settleSeconds));
                    List<Alarm> alarms = group.alarms(fromNanos, System.nanoTime());
                    Set<String> burnt = group.incidents();
                    int of = run;
                    options.logs().ifPresent(folder -> group.keepLogs(folder.resolve("start-" + of)));
                    System.out.printf(
                            Locale.ROOT,
                            "start %d of %d: %s, %d burns%n",
                            run,
                            runs,
                            first.map(state ->
                                            "whole after " + (state.arrivedNanos() - fromNanos) / 1_000_000_000 + " s")
                                    .orElse("never whole"),
                            burnt.size());
                    burnt.forEach(cause -> System.out.println("    " + cause));
                    alarms.forEach(alarm -> System.out.println("  " + alarm.line(fromNanos)));
                    burns += burnt.size();
                    intact += first.isPresent() ? 1 : 0;
                }
            }
        }
        System.out.printf(Locale.ROOT, "starts with %s CPU: %d of %d whole, %d burns%n", cpu, intact, runs, burns);
        return burns == 0 && intact == runs ? 0 : 1;
    }
}
