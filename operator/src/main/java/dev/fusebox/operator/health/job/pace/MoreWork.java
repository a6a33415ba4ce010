package dev.fusebox.operator.health.job.pace;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Finds the rank that spends more time outside collectives than it used to. A rank that is always late, such as the last
 * stage of a pipeline, is so by the program's design. So each rank is compared with its own past.
 */
final class MoreWork {
    /** How many standard deviations of the sampling a lead must have. */
    private static final int DEVIATIONS = 3;

    private MoreWork() {}

    /** A rank's seconds outside collectives in one unit of work, before the slowdown and now. */
    private record Outside(int rank, double before, double now, double variance) {}

    /** Returns the rank whose time has grown by more than that of every other, and by half of what the job has lost. */
    static Optional<Integer> find(List<Block> past, List<Block> recent) {
        double usual = Block.median(past);
        double pace = Block.median(recent);
        Map<Integer, Block.Samples> before = sums(past);
        Map<Integer, Block.Samples> now = sums(recent);
        if (now.size() < 2 || !now.keySet().equals(before.keySet())) {
            return Optional.empty();
        }
        List<Outside> ranks = new ArrayList<>();
        before.forEach((rank, then) -> {
            Block.Samples lately = now.getOrDefault(rank, then);
            double variance = variance(pace, lately) + variance(usual, then);
            ranks.add(new Outside(rank, usual * then.shareOutside(), pace * lately.shareOutside(), variance));
        });
        // When all ranks get more work, as with longer sequences, the one that had most gets most. That does not count.
        double common = ranks.stream()
                .mapToDouble(rank -> rank.before > 0 ? Math.max(1, rank.now / rank.before) : 1)
                .sorted()
                .toArray()[(ranks.size() - 1) / 2];
        ToDoubleFunction<Outside> growth = rank -> rank.now - common * rank.before;
        ranks.sort(Comparator.comparingDouble(growth).reversed());
        Outside first = ranks.getFirst();
        Outside second = ranks.get(1);
        double lead = growth.applyAsDouble(first) - Math.max(0, growth.applyAsDouble(second));
        double noise = DEVIATIONS * Math.sqrt(first.variance + second.variance);
        return Optional.of(first.rank).filter(_ -> lead >= (pace - usual) / 2 && lead > noise);
    }

    private static double variance(double pace, Block.Samples samples) {
        double share = samples.shareOutside();
        return pace * pace * share * (1 - share) / samples.all();
    }

    private static Map<Integer, Block.Samples> sums(List<Block> blocks) {
        Map<Integer, Block.Samples> sums = new HashMap<>();
        blocks.forEach(
                block -> block.ranks().forEach((rank, samples) -> sums.merge(rank, samples, Block.Samples::plus)));
        return sums;
    }
}
