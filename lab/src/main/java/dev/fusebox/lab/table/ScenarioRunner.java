package dev.fusebox.lab.table;

import dev.fusebox.lab.sim.ScenarioRun;
import dev.fusebox.lab.sim.report.RunReport;
import dev.fusebox.lab.sim.scenario.Scenario;
import dev.fusebox.lab.sim.scenario.ScenarioFile;
import dev.fusebox.lab.sim.watch.RunListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * Runs each scenario of the table with a number of seeds, fewer for large groups.
 *
 * @param largest groups with more members are skipped
 * @param workers runs the seeds
 * @param progress called after each scenario
 */
record ScenarioRunner(int seeds, int largest, ExecutorService workers, Consumer<String> progress) {
    /** The default interval, which these scenarios use. */
    private static final long HEARTBEAT_INTERVAL_MILLISECONDS = 200;

    /** Groups up to this size are run with every seed. */
    private static final int FULL_EFFORT_SIZE = 32;

    /** Returns the sizes that do not exceed {@code largest}. */
    List<Integer> sizes(Integer... sizes) {
        return List.of(sizes).stream().filter(n -> n <= largest).toList();
    }

    /** Returns the number of seeds for a group size. Larger groups get fewer, because each run costs more. */
    int seeds(int members) {
        return Math.max(1, seeds * FULL_EFFORT_SIZE / Math.max(FULL_EFFORT_SIZE, members));
    }

    /** Runs a scenario with as many seeds as its size allows. */
    RunStatistics run(String yaml) {
        return run(yaml, seeds(ScenarioFile.parse("table", yaml).members()));
    }

    /** Runs a scenario with seeds 1 to {@code howMany}. */
    RunStatistics run(String yaml, int howMany) {
        return runWatched(yaml, howMany, () -> new RunListener() {});
    }

    /** Runs a scenario with seeds 1 to {@code howMany}, and with an extra listener for each run. */
    RunStatistics runWatched(String yaml, int howMany, Supplier<RunListener> listeners) {
        Scenario scenario = ScenarioFile.parse("table", yaml);
        return run(howMany, seed -> scenario, listeners);
    }

    /**
     * Runs a scenario with seeds 1 to {@code howMany}, spreading the fault's time evenly over one heartbeat interval.
     *
     * @param yaml builds the scenario from the fault's time, which is about 10 s
     */
    RunStatistics runAtAllPhases(Function<String, String> yaml, int howMany) {
        return run(
                howMany,
                seed -> {
                    long phaseMilliseconds = (2 * seed - 1) * HEARTBEAT_INTERVAL_MILLISECONDS / (2L * howMany);
                    return ScenarioFile.parse("table", yaml.apply(10_000 + phaseMilliseconds + "ms"));
                },
                () -> new RunListener() {});
    }

    private RunStatistics run(int howMany, LongFunction<Scenario> ofSeed, Supplier<RunListener> listeners) {
        List<Future<RunReport>> runs = new ArrayList<>();
        for (long seed = 1; seed <= howMany; seed++) {
            long s = seed;
            runs.add(workers.submit(() -> ScenarioRun.of(ofSeed.apply(s), s, listeners.get())));
        }
        List<RunReport> reports = new ArrayList<>();
        for (Future<RunReport> run : runs) {
            try {
                reports.add(run.get());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", interrupted);
            } catch (ExecutionException failed) {
                throw new IllegalStateException(failed.getCause());
            }
        }
        progress.accept(ofSeed.apply(1).members() + " members, " + howMany + " seeds");
        return new RunStatistics(reports);
    }
}
