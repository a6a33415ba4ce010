package dev.fusebox.measure.soak;

import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.harness.command.CommandFailure;
import dev.fusebox.harness.command.CommandLines;
import dev.fusebox.measure.setup.ClusterOptions;
import dev.fusebox.measure.setup.ReservedCluster;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command line of {@code ./fusebox measure life}. */
@Command(
        name = "./fusebox measure life",
        sortOptions = false,
        description = "Lets applications crash, be rolled out, scaled, drained and deleted, and nodes lose"
                + " their power, beside an operator in mode Enforce. The exit code is 0 if it took no"
                + " wrong action and left nothing behind.")
public final class SoakCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions options = new ClusterOptions();

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "30", description = "how long (30)")
    private int minutes;

    @Option(
            names = "--planned",
            description = "only a rolling update or a drain every minute; the exit code is 0 if no group burnt")
    private boolean planned;

    @Option(
            names = "--neighbours",
            paramLabel = "N",
            defaultValue = "0",
            description = "busy loops, with --planned (0)")
    private int neighbours;

    public static void main(String[] arguments) {
        System.exit(CommandLines.run(new SoakCommand(), arguments));
    }

    @Override
    public Integer call() {
        within("--minutes", minutes, 1, 600);
        within("--neighbours", neighbours, 0, 32);
        if (neighbours > 0 && !planned) {
            throw new CommandFailure("--neighbours needs --planned, because a lost node would end the neighbours");
        }
        try (ReservedCluster fixture = options.startCluster(
                "podActions.enabled=true", "nodeActions.enabled=true,nodeActions.namespaces={*}")) {
            Diagnostics diagnostics = new Diagnostics(fixture.access(), options.logs());
            if (planned) {
                try (PlannedRun changes =
                        new PlannedRun(fixture.access(), options.members(), diagnostics, System.out)) {
                    return changes.run(Duration.ofMinutes(minutes), neighbours) ? 0 : 1;
                }
            }
            EmbeddedCluster cluster = new EmbeddedCluster(fixture.root());
            try (SoakRun life = new SoakRun(fixture.access(), cluster, options.members(), diagnostics, System.out)) {
                return life.run(Duration.ofMinutes(minutes)) ? 0 : 1;
            }
        }
    }
}
