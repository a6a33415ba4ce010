package dev.fusebox.e2e.calm;

import static dev.fusebox.e2e.command.CommandLines.within;

import dev.fusebox.e2e.cluster.EmbeddedCluster;
import dev.fusebox.e2e.life.Evidence;
import dev.fusebox.e2e.life.Life;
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
final class LifeCommand implements Callable<Integer> {
    @Mixin
    private Setting setting = new Setting();

    @Option(names = "--minutes", paramLabel = "N", defaultValue = "30", description = "how long (30)")
    private int minutes;

    @Override
    public Integer call() {
        within("--minutes", minutes, 1, 600);
        try (Ground ground = setting.ground("podActions.enabled=true", "nodeActions.enabled=true")) {
            Evidence evidence = new Evidence(ground.site(), setting.logs());
            EmbeddedCluster cluster = new EmbeddedCluster(ground.root());
            try (Life life = new Life(ground.site(), cluster, setting.members(), evidence, System.out)) {
                return life.live(Duration.ofMinutes(minutes)) ? 0 : 1;
            }
        }
    }
}
