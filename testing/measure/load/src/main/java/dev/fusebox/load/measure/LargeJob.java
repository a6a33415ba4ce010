package dev.fusebox.load.measure;

import dev.fusebox.load.cluster.OperatorReplica;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Compares the hub's processor time for a large job with that for a job of a tenth of its size, and times a small
 * group's restarts while the large job is deleted. The work for those restarts counts against the large job.
 *
 * @param jobs makes a job of that many pods
 */
public record LargeJob(IntFunction<PacedJob> jobs, SmallGroup small, OperatorReplica leader, Lines lines) {
    private static final int TENTH = 10;
    private static final double MOST_TIMES = 15;
    private static final double MOST_TIMES_WHILE_RUNNING = 30;
    private static final double MOST_DELAY_MILLISECONDS = 1_000;
    private static final int RESTARTS_ALONE = 5;

    /** For a start that is not measured. */
    private static final Duration SHORT_GAP = Duration.ofMillis(15);

    private record Costs(double start, double restart, double afterBurn, double whileRunning) {}

    /**
     * Runs the smaller job twice, because its first run loads and compiles the operator's code.
     *
     * @param figures receives the figures that have no bound, as soon as they are measured
     */
    public List<Bound> measure(int pods, Lines figures) {
        small.start();
        lines.say("warming up");
        costs(pods / TENTH, Runnable::run, line -> {});
        List<Duration> alone = small.restarts(RESTARTS_ALONE);
        Costs few = costs(pods / TENTH, Runnable::run, figures);
        List<Duration> beside = new ArrayList<>();
        Costs many = costs(pods, deletion -> beside.addAll(small.restartsDuring(deletion)), figures);
        figures.say(describe("alone", alone));
        figures.say(describe("beside the deletions", beside));
        String against = ", " + pods + " pods against " + pods / TENTH;
        return List.of(
                new Bound("hub's time to start" + against, many.start() / few.start(), MOST_TIMES, "x"),
                new Bound("hub's time to restart" + against, many.restart() / few.restart(), MOST_TIMES, "x"),
                new Bound(
                        "hub's time to delete after a burn" + against,
                        many.afterBurn() / few.afterBurn(),
                        MOST_TIMES,
                        "x"),
                new Bound(
                        "hub's time to delete a running job" + against,
                        many.whileRunning() / few.whileRunning(),
                        MOST_TIMES_WHILE_RUNNING,
                        "x"),
                new Bound(
                        "small group: slowest restart beside them, less median alone",
                        (double) (slowest(beside) - median(alone)),
                        MOST_DELAY_MILLISECONDS,
                        "ms"));
    }

    private Costs costs(int pods, Consumer<Runnable> deleting, Lines figures) {
        PacedJob job = jobs.apply(pods);
        double start = cost(pods + " pods start", job, () -> job.start(PacedJob.CONTROLLER_GAP), figures);
        double restart = cost(pods + " pods restart", job, job::restart, figures);
        double afterBurn =
                cost(pods + " pods are deleted after a burn", job, () -> deleting.accept(job::burnAndDelete), figures);
        PacedJob running = jobs.apply(pods);
        lines.say("starting another job of " + pods + " pods");
        running.start(SHORT_GAP);
        double whileRunning = cost(
                pods + " pods are deleted while they run", running, () -> deleting.accept(running::delete), figures);
        return new Costs(start, restart, afterBurn, whileRunning);
    }

    /** Returns the hub's processor time for the phase, in milliseconds. */
    private double cost(String what, PacedJob job, Runnable phase, Lines figures) {
        lines.say(what);
        long begunNanos = System.nanoTime();
        long bytes = job.receivedBytes();
        long processNanos = leader.cpuNanos();
        long hubNanos = leader.hubCpuNanos();
        phase.run();
        double hub = (leader.hubCpuNanos() - hubNanos) / 1e6;
        figures.say(String.format(
                Locale.ROOT,
                "%-38s hub %6.0f ms, whole leader %6.0f ms, sent %6.1f MB, in %5.1f s",
                what + ":",
                hub,
                (leader.cpuNanos() - processNanos) / 1e6,
                (job.receivedBytes() - bytes) / 1e6,
                (System.nanoTime() - begunNanos) / 1e9));
        return hub;
    }

    private static String describe(String when, List<Duration> times) {
        return String.format(
                Locale.ROOT,
                "small group, %d restarts %s: median %d ms, slowest %d ms",
                times.size(),
                when,
                median(times),
                slowest(times));
    }

    private static long median(List<Duration> times) {
        return times.stream().sorted().toList().get(times.size() / 2).toMillis();
    }

    private static long slowest(List<Duration> times) {
        return times.stream().mapToLong(Duration::toMillis).max().orElseThrow();
    }
}
