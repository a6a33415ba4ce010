package dev.fusebox.measure.falsealarms;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.NoisyNeighbours;
import dev.fusebox.harness.cluster.SampleWorkload;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.Pause;
import dev.fusebox.harness.observe.AgentLoad;
import dev.fusebox.harness.observe.Alarm;
import dev.fusebox.harness.observe.MachineUsage;
import dev.fusebox.measure.setup.ClusterOptions;
import dev.fusebox.measure.setup.ReservedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Watches a healthy, idle group next to pods that saturate the CPUs of its nodes. */
@Command(
        name = "busy",
        sortOptions = false,
        description = "Watches an idle group beside pods that use up the processors of its nodes. The exit code is 0 if"
                + " nothing burnt and nobody was convicted.")
final class BusyCommand implements Callable<Integer> {
    private static final Duration INTACT_TIMEOUT = Duration.ofMinutes(4);
    /** Time for the last notices to reach the logs. */
    private static final Duration SETTLING = Duration.ofSeconds(3);
    /** Extra lifetime of the busy pods, after which they end even if this command was killed. */
    private static final Duration SPARE = Duration.ofMinutes(3);

    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "5", description = "how long, for each row (5)")
    private int minutes;

    @Option(names = "--neighbours", paramLabel = "N", defaultValue = "6", description = "busy loops (6)")
    private int neighbours;

    @Option(
            names = "--agent-cpu",
            paramLabel = "CPU",
            split = ",",
            defaultValue = "",
            description = "CPU that the agents request, such as 20m,100m: a row for each; else what the sample says")
    private List<String> agentCpu = List.of();

    @Option(names = "--guaranteed", description = "make the pods Guaranteed: an agent's CPU request is its limit too")
    private boolean guaranteed;

    @Override
    public Integer call() {
        within("--minutes", minutes, 1, 600);
        within("--neighbours", neighbours, 0, 32);
        agentCpu.stream().filter(cpu -> !cpu.isEmpty()).forEach(cpu -> ClusterOptions.cpu("--agent-cpu", cpu));
        List<BusyRow> rows = new ArrayList<>();
        try (ReservedCluster fixture = options.startCluster()) {
            for (String cpu : agentCpu) {
                rows.add(row(fixture, cpu));
            }
        } finally {
            System.out.print(BusyRow.header());
            rows.forEach(row -> System.out.print(row.text()));
            System.out.println(BusyRow.legend());
        }
        return rows.stream().allMatch(BusyRow::hasNoFalseAlarm) ? 0 : 1;
    }

    private BusyRow row(ReservedCluster fixture, String cpu) {
        String shown = cpu.isEmpty() ? "sample's" : cpu;
        try (SampleGroup group = new SampleGroup(fixture, SampleWorkload.Owner.DEPLOYMENT)) {
            group.start(
                    options.members(),
                    SampleGroup.agentCpu(cpu).andThen(guaranteed ? SampleGroup::guarantee : item -> {}));
            if (group.intact(options.members(), INTACT_TIMEOUT).isEmpty()) {
                throw new CommandFailure(
                        "the group was not whole after " + INTACT_TIMEOUT.toSeconds() + " s, before any neighbour");
            }
            fixture.progress()
                    .step(shown + ": whole in epoch " + group.epoch() + "; " + neighbours + " neighbours begin");
            long fromNanos = System.nanoTime();
            BusyRow watched = beside(fixture, group, shown);
            Pause.sleep(SETTLING);
            List<Alarm> alarms = group.alarms(fromNanos, System.nanoTime());
            options.logs().ifPresent(folder -> group.keepLogs(folder.resolve("busy-" + shown)));
            alarms.forEach(alarm -> System.out.println(shown + " " + alarm.line(fromNanos)));
            return watched.with(alarms);
        }
    }

    private BusyRow beside(ReservedCluster fixture, SampleGroup group, String shown) {
        Duration maxLifetime = Duration.ofMinutes(minutes).plus(SPARE);
        try (NoisyNeighbours busy = NoisyNeighbours.start(fixture.client(), neighbours, maxLifetime);
                AgentLoad load = AgentLoad.of(SampleGroup.NAMESPACE)) {
            MachineUsage before = MachineUsage.now();
            for (int minute = 1; minute <= minutes; minute++) {
                Pause.until(before.atNanos() + Duration.ofMinutes(minute).toNanos());
                fixture.progress().step(shown + ": minute " + minute + ", epoch " + group.epoch());
            }
            return new BusyRow(
                    shown,
                    minutes,
                    List.of(),
                    load.loopMillis(),
                    load.worstMillis(),
                    load.cores(),
                    MachineUsage.now().othersSince(before));
        }
    }
}
