package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.DoubleFunction;
import java.util.stream.IntStream;

/**
 * How a program's pace varies although all its nodes are sound. Such time is the program's own, so no rival loses it.
 * Shares and sizes are fractions: 0.05 is 5 %.
 *
 * @param outside by rank, the share of a step that it spends outside collectives
 * @param noise the standard deviation of a minute's pace, as from uneven batches
 * @param startSpread by how much the pace of a start may differ from the usual one, either way
 * @param leakPerDay by how much the last rank makes a step longer on each day of a run
 * @param saveShare the share of the time between two checkpoints that a save takes
 * @param episodes in the order of their beginnings
 */
public record Habits(
        double stepSeconds,
        int collectivesPerStep,
        List<Double> outside,
        double noise,
        double startSpread,
        double leakPerDay,
        double saveShare,
        Evaluations evaluations,
        List<Episode> episodes) {
    private static final int HOUR = 3_600;
    private static final int DAY = 24 * HOUR;

    /**
     * The times without a backward pass.
     *
     * @param collectives their rate, as a multiple of that in training
     */
    public record Evaluations(double afterSeconds, double seconds, double collectives) {
        static final Evaluations NONE = new Evaluations(Double.POSITIVE_INFINITY, 0, 0);
    }

    /** A time in which each step is longer by that size. Only logging concerns one rank. */
    public record Episode(Cause cause, double from, double until, double size, int rank) {}

    /** The innocent causes that come and go. */
    public enum Cause {
        CONGESTION,
        CURRICULUM,
        LOGGING
    }

    /** Returns a program whose pace never varies. */
    public static Habits even(int ranks) {
        List<Double> outside = IntStream.range(0, ranks).mapToObj(_ -> 0.5).toList();
        return new Habits(1, 20, outside, 0, 0, 0, 0, Evaluations.NONE, List.of());
    }

    /** Draws a program for that many seconds. lab/world/README.md lists the ranges. */
    public static Habits draw(SplittableRandom random, int ranks, int seconds) {
        double most = random.nextBoolean() ? 0.9 : 0.35;
        List<Episode> episodes = new ArrayList<>();
        // Greyhound (arXiv 2410.12588) saw congestion cost 28 to 46 % of the throughput, for 24 to 72 minutes.
        episodes.addAll(every(7 * DAY, seconds, random, at -> {
            double until = at + random.nextExponential() * 48 * 60;
            return new Episode(Cause.CONGESTION, at, until, random.nextDouble(0.39, 0.85), 0);
        }));
        episodes.addAll(every(20 * DAY, seconds, random, at -> {
            double until = at + random.nextDouble(3, 20) * DAY;
            return new Episode(Cause.CURRICULUM, at, until, logUniform(random, 0.02, 0.5), 0);
        }));
        episodes.addAll(every(30 * DAY, seconds, random, at -> {
            double until = at + random.nextDouble(1, 10) * DAY;
            return new Episode(Cause.LOGGING, at, until, logUniform(random, 0.02, 0.3), random.nextInt(ranks));
        }));
        episodes.sort(Comparator.comparingDouble(Episode::from));
        return new Habits(
                logUniform(random, 0.5, 20),
                (int) logUniform(random, 4, 400),
                random.doubles(ranks, 0.3, most).boxed().toList(),
                random.nextDouble(0.04),
                random.nextDouble(0.04),
                random.nextInt(3) == 0 ? logUniform(random, 0.01, 0.2) : 0,
                random.nextDouble(0.05),
                random.nextInt(4) == 0
                        ? Evaluations.NONE
                        : new Evaluations(
                                random.nextDouble(2, 24) * HOUR,
                                logUniform(random, 120, 2 * HOUR),
                                logUniform(random, 0.02, 3)),
                episodes);
    }

    public static double logUniform(SplittableRandom random, double least, double most) {
        return least * Math.pow(most / least, random.nextDouble());
    }

    private static List<Episode> every(int gap, int seconds, SplittableRandom random, DoubleFunction<Episode> drawn) {
        List<Episode> episodes = new ArrayList<>();
        for (double at = gap * random.nextExponential(); at < seconds; at += gap * random.nextExponential()) {
            episodes.add(drawn.apply(at));
        }
        return episodes;
    }
}
