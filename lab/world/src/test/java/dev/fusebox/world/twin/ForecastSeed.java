package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.ProgramProbes;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;

/**
 * Reads a running job's forecast for one fault from its status, as a user would. If that promises a recovery, the fault
 * follows, and only the program and its pods say whether the promise is kept. One node is free, as the forecast assumes.
 */
final class ForecastSeed implements AutoCloseable {
    static final List<String> FAULTS = List.of("Crash", "Hang", "FrozenPod", "LostNode", "BadNode", "Drain");
    static final Set<String> PROMISES = Set.of("Restart", "Replace", "Move");

    /** Less than Kubernetes' own eviction and NCCL's timeout take, so that neither keeps a promise for Fusebox. */
    private static final int DEADLINE_SECONDS = 300;

    private static final int STEADY_SECONDS = 3 * Program.CRASH_STEP;
    private static final Pattern SAVE = Pattern.compile("can save for (\\d+) s");

    private final Plot plot;
    private final String fault;
    private final World world;
    private final Program program;
    private final UnattendedJob job;

    /** The forecast of a seed. {@code breach} says what did not come, with the timeline. */
    record Result(int seed, String fault, String outcome, boolean promisesSave, Optional<String> breach) {}

    /** Takes workload, budget and volumes from the twin of that seed, and draws profile, options and probes. */
    ForecastSeed(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        plot = Plot.draw(seed);
        fault = FAULTS.get(seed % FAULTS.size());
        world = new World(seed, plot.pods() + 1, UnattendedJob.GRANTS);
        world.log(plot.manifest() + ", " + plot.cluster());
        world.run(Limits.WARM_UP_SECONDS - 10);
        program = new Program(world, plot.pods());
        program.reportsSteps = plot.code().reportsSteps();
        program.failsWithPeers = plot.code().failsWithPeers();
        int graceSeconds = Plot.pick(random, List.of(10, 30, 90));
        job = new UnattendedJob(
                world,
                new UnattendedJob.Shape(plot.manifest().owner, plot.pods(), 1, plot.pods(), graceSeconds, false, false),
                random.nextInt(4) == 0 ? "training" : "unattended",
                plot.manifest().policy,
                Plot.pick(random, List.of(0, 0, 20, 60)));
        job.run(program);
        job.job.saveSeconds = OptionalDouble.of(1);
        job.job.restarts = random.nextInt(10) == 0 ? 0 : job.job.restarts;
        job.group.setEvictionsRefused(plot.cluster().budget());
        job.workload.scheduler.pinned = plot.cluster().placement() == Plot.Placement.PINNED;
        boolean scriptHidesProbes = random.nextInt(5) == 0;
        if (fault.equals("Hang") && !scriptHidesProbes) {
            ProgramProbes.watch(world, job.job, program);
        }
    }

    Result run() {
        assertThat(world.runUntil(() -> program.steadySeconds() > STEADY_SECONDS, 120))
                .as("the job starts")
                .isTrue();
        JsonNode forecast = job.group.status().at("/protection/faults").path(FAULTS.indexOf(fault));
        world.log("the forecast is " + forecast);
        String outcome = forecast.path("outcome").asText();
        Optional<Integer> saveSeconds = SAVE.matcher(forecast.path("follows").asText())
                .results()
                .map(found -> Integer.parseInt(found.group(1)))
                .findFirst();
        saveSeconds.ifPresent(seconds -> job.job.saveSeconds = OptionalDouble.of(seconds - 1));
        Optional<String> breach =
                PROMISES.contains(outcome) ? breach(outcome, saveSeconds.isPresent()) : Optional.empty();
        return new Result(
                plot.seed(),
                fault,
                outcome,
                saveSeconds.isPresent(),
                breach.map(what -> what + "\n" + world.timeline()));
    }

    private Optional<String> breach(String outcome, boolean promisesSave) {
        long epoch = job.group.status().path("epoch").asLong();
        int starts = program.starts();
        inject(job.workload.pod(plot.events().getFirst().index()));
        if (!world.runUntil(
                        () -> program.starts() > starts && program.steadySeconds() > STEADY_SECONDS,
                        DEADLINE_SECONDS + STEADY_SECONDS)
                || job.workload.hasFailed()) {
            return Optional.of("the job does not work again");
        }
        if (outcome.equals("Restart") != (job.workload.createdPods() == plot.pods())) {
            return Optional.of("the job works in other pods than promised");
        }
        return promisesSave && !job.job.savedTogether(epoch) ? Optional.of("a rank has not saved") : Optional.empty();
    }

    private void inject(SimPod pod) {
        world.log(fault + " at " + pod);
        switch (fault) {
            case "Crash" -> program.crash(pod, Crash.EXCEPTION);
            case "Hang" -> program.pause(Integer.MAX_VALUE);
            case "FrozenPod" -> pod.setFrozen(true);
            case "LostNode" -> pod.node.powerOff();
            case "BadNode" -> program.alwaysCrash(any -> any.node == pod.node, Crash.EXCEPTION);
            default -> {
                // A drain that a budget holds up is no fault yet.
                job.group.setEvictionsRefused(false);
                pod.node.setUnschedulable(true);
                pod.node.evictAll();
            }
        }
    }

    @Override
    public void close() {
        world.close();
    }
}
