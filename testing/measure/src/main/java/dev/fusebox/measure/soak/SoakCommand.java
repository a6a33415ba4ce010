package dev.fusebox.measure.soak;

import dev.fusebox.harness.command.CommandLines;
import static dev.fusebox.harness.command.CommandLines.within;

import dev.fusebox.harness.cluster.EmbeddedCluster;
import dev.fusebox.measure.setup.ClusterOptions;
import dev.fusebox.measure.setup.ReservedCluster;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What happens every day, beside an operator that may repair. */
@Command(
        name = "./fusebox measure life",
        sortOptions = false,
        description =
                "Lets applications crash, be rolled out, scaled, drained and deleted, and nodes lose their power, beside"
                        + " an operator in mode Enforce. The exit code is 0 if it did nothing that a careful person would not"
                        + " have done, and left nothing behind.")
public final class SoakCommand implements Callable<Integer> {
    @Mixin
    private ClusterOptions setting = new ClusterOptions();

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "30", description = "how long (30)")
    private int minutes;

    public static void main(String[] arguments) {
        System.exit(CommandLines.run(new SoakCommand(), arguments));
    }

    @Override
    public Integer call() {
        within("--minutes", minutes, 1, 600);
        try (ReservedCluster ground = setting.ground("podActions.enabled=true", "nodeActions.enabled=true")) {
            Diagnostics evidence = new Diagnostics(ground.site(), setting.logs());
            EmbeddedCluster cluster = new EmbeddedCluster(ground.root());
            try (SoakRun life = new SoakRun(ground.site(), cluster, setting.members(), evidence, System.out)) {
                return life.live(Duration.ofMinutes(minutes)) ? 0 : 1;
            }
        }
    }
}
