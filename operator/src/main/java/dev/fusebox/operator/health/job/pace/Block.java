package dev.fusebox.operator.health.job.pace;

import java.util.List;
import java.util.Map;

/**
 * A stretch of a job's work within one epoch. It begins and ends at a rise of the count, so it has whole units.
 *
 * @param work the number of units; above 0
 * @param backwardSamples how often the probes of the counting pod have found a backward pass
 * @param ranks what the probes have found, by rank
 */
record Block(Pace.Unit unit, double seconds, long work, long backwardSamples, Map<Integer, Samples> ranks) {
    /** The least length of a block. Tests with real processes shorten it, and with it every span of this package. */
    static final long SECONDS = Math.max(1, Long.getLong("fusebox.pace.blockSeconds", 300));

    /** How often a rank was looked at, and how often it was outside collectives. */
    record Samples(long all, long outside) {
        Samples plus(Samples more) {
            return new Samples(all + more.all, outside + more.outside);
        }

        double shareOutside() {
            return (double) outside / all;
        }
    }

    /** Returns a block that stands for a pace which an earlier leader has measured. */
    static Block standingFor(Pace.Unit unit, double pace) {
        return new Block(unit, pace, 1, 0, Map.of());
    }

    double pace() {
        return seconds / work;
    }

    /** Returns the median pace of at least one block, so that a save in a few of them does not count. */
    static double median(List<Block> blocks) {
        double[] sorted = blocks.stream().mapToDouble(Block::pace).sorted().toArray();
        return (sorted[(sorted.length - 1) / 2] + sorted[sorted.length / 2]) / 2;
    }
}
