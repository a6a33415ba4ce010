package dev.fusebox.world.cluster;

import dev.fusebox.world.cluster.Habits.Episode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/**
 * Turns the time in which a {@link Program} works into steps, collectives and time outside collectives, by its
 * {@link Habits} and its slow nodes. It sees what a rank's CPU does under NCCL: a slow GPU or link makes all ranks wait
 * alike, and only a slow CPU or the rank's own work shows as time outside collectives.
 *
 * <p>The program changes its state only in time that is not skipped, so the meter can catch up on any span at once.
 */
public final class PaceMeter {
    private static final int NOISE_SECONDS = 60;
    private static final double BACKWARD_SHARE = 0.5;

    /** Beyond this, a leak would have ended the run. */
    private static final double LARGEST_LEAK = 0.5;

    public final PaceHistory history = new PaceHistory();

    /** The steps of all runs. */
    final Count steps = new Count();

    private final World world;
    private final Program program;
    private final Habits habits;
    private final SplittableRandom random;
    private final Deque<Episode> coming;
    private final List<Episode> present = new ArrayList<>();
    private Optional<Counters> run = Optional.empty();
    private double at;
    private double noise;
    private double noiseUntil;

    // In seconds of work at full speed.
    private double untilEvaluation;
    private double evaluationLeft;
    private double untilSave;
    private double saveLeft;

    /** A total, and the time at which its whole part has last risen. */
    static final class Count {
        double total;
        double risenAt;

        private void add(double perSecond, double seconds, double end) {
            double before = Math.floor(total);
            total += perSecond * seconds;
            if (Math.floor(total) > before) {
                risenAt = end - (total - Math.floor(total)) / perSecond;
            }
        }
    }

    /** What the ranks of one run have done. */
    static final class Counters {
        final int start;
        final double begunAt;
        final Count collectives = new Count();
        final double[] outsideSeconds;
        double backwardSeconds;
        private final double startFactor;

        private Counters(int start, double begunAt, int ranks, double startFactor) {
            this.start = start;
            this.begunAt = begunAt;
            this.outsideSeconds = new double[ranks];
            this.startFactor = startFactor;
            // The ranks have met in a first collective.
            collectives.total = 1;
            collectives.risenAt = begunAt;
        }
    }

    /** Begins to measure. The times of the habits' episodes are those of the world. */
    public PaceMeter(World world, Program program, Habits habits, long seed) {
        this.world = world;
        this.program = program;
        this.habits = habits;
        random = new SplittableRandom(seed);
        coming = new ArrayDeque<>(habits.episodes());
        untilEvaluation = habits.evaluations().afterSeconds();
        at = world.now();
        program.beforeTick = this::catchUp;
    }

    /** Returns the counters of the pod's rank; empty if it has none that has met its peers. */
    Optional<Counters> of(SimPod pod) {
        catchUp();
        return program.activity().filter(now -> now.pods().contains(pod)).flatMap(_ -> run);
    }

    private void catchUp() {
        if (at < world.now()) {
            program.activity().ifPresent(activity -> pass(activity, counters(activity)));
            at = world.now();
        }
    }

    private Counters counters(Program.Activity activity) {
        if (run.filter(known -> known.start == activity.start()).isEmpty()) {
            double factor = 1 + habits.startSpread() * random.nextDouble(-1, 1);
            run = Optional.of(
                    new Counters(activity.start(), at, habits.outside().size(), factor));
            untilSave = secondsBetweenSaves();
            saveLeft = 0;
            evaluationLeft = 0;
        }
        return run.orElseThrow();
    }

    private void pass(Program.Activity activity, Counters counters) {
        switch (activity.state()) {
            case BLOCKED -> {}
            case LOADS -> stayOutside(counters, world.now() - at);
            case WORKS -> {
                double slow = 1 + program.slowdown();
                double[] cpu = new double[counters.outsideSeconds.length];
                activity.pods().forEach(pod -> cpu[pod.index()] = pod.node.slowdown(Slowness.Cause.CPU::equals));
                while (world.now() - at > 1e-6) {
                    at += work(counters, slow, cpu, Math.min(NOISE_SECONDS, world.now() - at));
                }
            }
        }
    }

    /** Works for at most that long, up to the next change between training, saving and evaluating. Returns for how long. */
    private double work(Counters counters, double slow, double[] cpu, double atMost) {
        if (saveLeft > 0) {
            double work = Math.min(saveLeft, atMost / slow);
            saveLeft -= work;
            stayOutside(counters, work * slow);
            return work * slow;
        }
        if (evaluationLeft > 0) {
            double work = Math.min(evaluationLeft, atMost / slow);
            evaluationLeft -= work;
            evaluate(counters, slow, work * slow);
            return work * slow;
        }
        double work = Math.min(Math.min(untilSave, untilEvaluation), atMost / slow);
        train(counters, slow, cpu, work * slow);
        untilSave -= work;
        untilEvaluation -= work;
        if (untilSave <= 0) {
            untilSave = secondsBetweenSaves();
            saveLeft = habits.saveShare() * program.checkpointSteps;
        }
        if (untilEvaluation <= 0) {
            untilEvaluation = habits.evaluations().afterSeconds();
            evaluationLeft = habits.evaluations().seconds();
        }
        return work * slow;
    }

    private double secondsBetweenSaves() {
        return program.saves ? (1 - habits.saveShare()) * program.checkpointSteps : Double.POSITIVE_INFINITY;
    }

    private static void stayOutside(Counters counters, double seconds) {
        for (int rank = 0; rank < counters.outsideSeconds.length; rank++) {
            counters.outsideSeconds[rank] += seconds;
        }
    }

    private void evaluate(Counters counters, double slow, double seconds) {
        double perSecond = habits.evaluations().collectives() * habits.collectivesPerStep() / habits.stepSeconds();
        counters.collectives.add(perSecond / slow, seconds, at + seconds);
        for (int rank = 0; rank < counters.outsideSeconds.length; rank++) {
            counters.outsideSeconds[rank] += seconds * habits.outside().get(rank) / slow;
        }
    }

    private void train(Counters counters, double slow, double[] cpu, double seconds) {
        renewEpisodesAndNoise();
        double[] own = new double[cpu.length];
        own[own.length - 1] = Math.min(LARGEST_LEAK, habits.leakPerDay() * (at - counters.begunAt) / 86_400);
        double work = counters.startFactor * (1 + noise);
        double waits = slow;
        for (Episode episode : present) {
            switch (episode.cause()) {
                case CONGESTION -> waits *= 1 + episode.size();
                case CURRICULUM -> work *= 1 + episode.size();
                case LOGGING -> own[episode.rank()] += episode.size();
            }
        }
        double latest = 1;
        for (double size : own) {
            latest = Math.max(latest, 1 + size);
        }
        double perSecond = 1 / (habits.stepSeconds() * work * waits * latest);
        steps.add(perSecond, seconds, at + seconds);
        history.add(seconds, perSecond * seconds);
        counters.collectives.add(perSecond * habits.collectivesPerStep(), seconds, at + seconds);
        counters.backwardSeconds += BACKWARD_SHARE * seconds;
        for (int rank = 0; rank < own.length; rank++) {
            double outside = habits.outside().get(rank) + own[rank] + cpu[rank] * latest;
            counters.outsideSeconds[rank] += seconds * outside / (waits * latest);
        }
    }

    private void renewEpisodesAndNoise() {
        while (!coming.isEmpty() && coming.getFirst().from() <= at) {
            present.add(coming.removeFirst());
        }
        present.removeIf(episode -> episode.until() <= at);
        if (at >= noiseUntil) {
            noise = habits.noise() * random.nextGaussian();
            noiseUntil = at + NOISE_SECONDS - 1;
        }
    }
}
