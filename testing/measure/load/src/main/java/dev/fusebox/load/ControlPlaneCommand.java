package dev.fusebox.load;

import dev.fusebox.load.faults.CertificateRush;
import dev.fusebox.load.faults.Scenarios;
import dev.fusebox.load.faults.Testbed;
import dev.fusebox.load.measure.Bound;
import java.nio.file.Path;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command line of {@code ./fusebox measure control-plane}. */
@Command(
        name = "./fusebox measure control-plane",
        sortOptions = false,
        usageHelpAutoWidth = true,
        description = {
            "Runs two operators that reach a real API server through a proxy. The proxy adds faults while groups fail,"
                    + " and the operators must make progress after each. Prints each figure as it is measured, and the"
                    + " worst of each kind at the end. Exit code 0: all bounds were met; 1: one was not."
        })
public final class ControlPlaneCommand implements Callable<Integer> {
    /** Far above every bound, so that a missed bound still has a figure. */
    private static final Duration PATIENCE = Duration.ofSeconds(90);

    private final Map<String, Bound> worst = new LinkedHashMap<>();

    @Parameters(
            paramLabel = "SCENARIO",
            defaultValue = "random",
            description = {
                "random: faults drawn from the seed (the default)",
                "short: each kind of fault once, as in ./fusebox test",
                "silent: all open connections go silent",
                "cut-off: the leader alone loses the API server",
                "outages: outages of 10 s must not change the leader",
                "slow-writes: restarts while status writes take 20 s",
                "certificates: many agents ask at once, with 100 ms per request"
            })
    private String scenario = "";

    @Option(
            names = "--duration",
            paramLabel = "TIME",
            defaultValue = "10m",
            description = "of random: 90s, 10m, 1h (10m)")
    private String duration = "";

    @Option(names = "--outages", paramLabel = "N", defaultValue = "100", description = "of outages (100)")
    private int outages;

    @Option(names = "--agents", paramLabel = "N", defaultValue = "500", description = "of certificates (500)")
    private int agents;

    @Mixin
    private final Launch launch = new Launch();

    /** Runs the command. */
    public static void main(String[] arguments) {
        Launch.execute(new ControlPlaneCommand(), arguments);
    }

    @Override
    public Integer call() {
        Consumer<Testbed> chosen = chosen();
        try {
            return launch.inFolder(work -> run(chosen, work));
        } finally {
            if (!worst.isEmpty()) {
                System.out.println("\nThe worst of each figure:");
                worst.values().forEach(bound -> System.out.println(bound.line()));
            }
        }
    }

    private Consumer<Testbed> chosen() {
        if (outages < 1 || agents < 1) {
            throw new IllegalArgumentException("--outages and --agents must be at least 1");
        }
        Duration length = length();
        return switch (scenario) {
            case "random" -> bed -> scenarios(bed).random(length);
            case "short" -> bed -> scenarios(bed).eachFaultOnce();
            case "silent" -> bed -> scenarios(bed).silent();
            case "cut-off" -> bed -> scenarios(bed).cutOff();
            case "outages" -> bed -> scenarios(bed).outages(outages);
            case "slow-writes" -> bed -> scenarios(bed).slowWrites();
            case "certificates" -> bed -> report(new CertificateRush(bed, launch::say).measure(agents));
            default -> throw new IllegalArgumentException("unknown scenario '" + scenario + "'; --help lists them");
        };
    }

    private Duration length() {
        try {
            return Duration.parse("PT" + duration);
        } catch (DateTimeParseException malformed) {
            throw new IllegalArgumentException(
                    "--duration needs a time such as 90s, 10m or 1h, not " + duration, malformed);
        }
    }

    private Scenarios scenarios(Testbed bed) {
        return new Scenarios(bed, launch.seed(), PATIENCE, launch::say, this::report);
    }

    private int run(Consumer<Testbed> chosen, Path work) {
        launch.say("starting etcd, an API server and two operators");
        try (Testbed bed =
                new Testbed(launch.root(), launch.operator(), work, scenario.equals("certificates"), launch.seed())) {
            chosen.accept(bed);
        }
        return worst.values().stream().allMatch(Bound::met) ? 0 : 1;
    }

    private void report(Bound bound) {
        System.out.println(bound.line());
        worst.merge(bound.what(), bound, (old, next) -> next.measured() > old.measured() ? next : old);
    }
}
