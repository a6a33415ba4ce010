package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.conditions.TimeSpan;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntToLongFunction;

/**
 * Records when each observer ticked, and when it saw each subject's counter grow. This gives the suspicions for all
 * thresholds at once: a suspicion starts at tick (round of the last growth + threshold) and ends at the next growth.
 */
final class CounterHistory {
    /** The highest supported threshold, in rounds. */
    static final int MAX_ROUNDS = 64;

    /** Time for the members to hear of each other. Nothing is counted during it. */
    private static final long WARM_UP_NANOS = 10_000_000_000L;

    private final int members;
    private final List<TimeSpan> downOfTheFirst;
    private final long[][] tickNanos;
    private final int[] rounds;
    private final long[][] counters;
    private final int[][] grownRound;
    private final long[][] grownNanos;
    private final long[] mistakes = new long[MAX_ROUNDS + 1];
    private final double[] mistakeNanos = new double[MAX_ROUNDS + 1];
    private double upNanos;

    CounterHistory(int members, List<TimeSpan> downOfTheFirst) {
        this.members = members;
        this.downOfTheFirst = downOfTheFirst;
        this.tickNanos = new long[members][1_024];
        this.rounds = new int[members];
        this.counters = new long[members][members];
        this.grownRound = new int[members][members];
        this.grownNanos = new long[members][members];
    }

    void ticked(int observer, long nowNanos) {
        int round = ++rounds[observer];
        if (round == tickNanos[observer].length) {
            tickNanos[observer] = Arrays.copyOf(tickNanos[observer], 2 * round);
        }
        tickNanos[observer][round] = nowNanos;
    }

    /** Reads the observer's counters and records those that grew. */
    void recordCounters(int observer, IntToLongFunction counter, long nowNanos) {
        for (int subject = 0; subject < members; subject++) {
            long now = subject == observer ? 0 : counter.applyAsLong(subject);
            if (now > counters[observer][subject]) {
                counters[observer][subject] = now;
                grew(observer, subject, nowNanos);
            }
        }
    }

    private void grew(int observer, int subject, long nowNanos) {
        long since = grownNanos[observer][subject];
        if (since >= WARM_UP_NANOS && !overlapsOutage(observer, subject, since, nowNanos)) {
            upNanos += nowNanos - since;
            int level = Math.min(MAX_ROUNDS, rounds[observer] - grownRound[observer][subject]);
            for (int threshold = 1; threshold <= level; threshold++) {
                mistakes[threshold]++;
                mistakeNanos[threshold] += nowNanos - suspectedNanos(observer, subject, threshold);
            }
        }
        grownRound[observer][subject] = rounds[observer];
        grownNanos[observer][subject] = nowNanos;
    }

    /** Returns whether the pair includes member 0 and the period overlaps its outage. Such periods are not counted. */
    private boolean overlapsOutage(int observer, int subject, long fromNanos, long toNanos) {
        return (observer == 0 || subject == 0)
                && downOfTheFirst.stream().anyMatch(s -> s.within(fromNanos, toNanos) > 0);
    }

    /**
     * Returns when the observer suspects a subject that stays silent, or {@link Long#MAX_VALUE} if the observer has not
     * ticked often enough to reach the threshold.
     */
    long suspectedNanos(int observer, int subject, int threshold) {
        int round = grownRound[observer][subject] + threshold;
        return round <= rounds[observer] ? tickNanos[observer][round] : Long.MAX_VALUE;
    }

    /** Returns the metrics at the threshold: the mistakes of all pairs, combined with the given detection times. */
    QosMetrics quality(int threshold, DetectionTimes detections) {
        return new QosMetrics(
                threshold,
                detections.meanNanos(),
                detections.quantileNanos(0.99),
                mistakes[threshold],
                mistakeNanos[threshold],
                upNanos);
    }
}
