package dev.fusebox.operator.health.job.pace;

import dev.fusebox.proto.v1.PaceReport;
import dev.fusebox.proto.v1.RankWork;
import dev.fusebox.proto.v1.WorkCount;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Cuts the agents' counters of one epoch into {@linkplain Block blocks}. All members work in step, but their counts can
 * differ, as in a pipeline. So one pod counts for the job: the first by name that reports steps, or else the one with
 * rank 0. All times are that pod's, so a late report changes nothing. Not thread-safe.
 */
final class BlockCutter {
    private static final Comparator<Counter> PREFERRED =
            Comparator.comparing(Counter::unit).reversed().thenComparing(Counter::pod);

    private final Map<Integer, RankWork> ranks = new HashMap<>();
    private Optional<Counter> counter = Optional.empty();
    private Optional<Start> start = Optional.empty();

    /** The latest count of the pod that counts for the job. */
    private record Counter(Pace.Unit unit, String pod, WorkCount count) {}

    /** The counters at which the present block has begun. */
    private record Start(WorkCount count, Map<Integer, RankWork> ranks) {}

    /** Takes a report of the pod with that name, and returns the block that it completes. */
    Optional<Block> reported(String pod, PaceReport report) {
        report.getRanksList().forEach(rank -> ranks.put(rank.getRank(), rank));
        Optional<Counter> before = counter;
        Optional<Counter> reported = counter(pod, report)
                .filter(newer -> before.stream().allMatch(known -> PREFERRED.compare(newer, known) <= 0));
        if (reported.isEmpty()) {
            return Optional.empty();
        }
        counter = reported;
        Counter now = reported.get();
        Optional<WorkCount> last = before.filter(known -> PREFERRED.compare(now, known) == 0)
                .map(Counter::count)
                .filter(count -> count.getTotal() <= now.count.getTotal()
                        && count.getAtMilliseconds() <= now.count.getAtMilliseconds());
        if (last.isEmpty()) {
            // A first count may be from before the restart, so a block begins only at a rise.
            start = Optional.empty();
            return Optional.empty();
        }
        if (last.get().getTotal() == now.count.getTotal()) {
            return Optional.empty();
        }
        Optional<Block> block = start.filter(from -> seconds(from.count, now.count) >= Block.SECONDS)
                .map(from -> block(from, now, report));
        if (start.isEmpty() || block.isPresent()) {
            start = Optional.of(new Start(now.count, Map.copyOf(ranks)));
        }
        return block;
    }

    private static Optional<Counter> counter(String pod, PaceReport report) {
        if (report.hasSteps()) {
            return Optional.of(new Counter(Pace.Unit.STEP, pod, report.getSteps()));
        }
        return report.getRanksList().stream()
                .filter(rank -> rank.getRank() == 0)
                .findFirst()
                .map(rank -> new Counter(Pace.Unit.COLLECTIVE, pod, rank.getCollectives()));
    }

    private Block block(Start from, Counter to, PaceReport ofCounter) {
        Map<Integer, Block.Samples> samples = new HashMap<>();
        from.ranks.forEach((rank, then) -> {
            RankWork now = ranks.getOrDefault(rank, then);
            long all = now.getSamples() - then.getSamples();
            long outside = now.getSamplesOutside() - then.getSamplesOutside();
            if (all > 0 && outside >= 0 && outside <= all) {
                samples.put(rank, new Block.Samples(all, outside));
            }
        });
        long backward = ofCounter.getRanksList().stream()
                .mapToLong(now -> Math.max(
                        0,
                        now.getSamplesInBackward()
                                - from.ranks.getOrDefault(now.getRank(), now).getSamplesInBackward()))
                .max()
                .orElse(0);
        return new Block(
                to.unit, seconds(from.count, to.count), to.count.getTotal() - from.count.getTotal(), backward, samples);
    }

    private static double seconds(WorkCount from, WorkCount to) {
        return (to.getAtMilliseconds() - from.getAtMilliseconds()) / 1_000.0;
    }
}
