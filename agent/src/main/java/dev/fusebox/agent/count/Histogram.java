package dev.fusebox.agent.count;

import java.util.List;

/** Counts durations in cumulative buckets, as Prometheus does. Not thread-safe. */
public final class Histogram {
    private static final double NANOS_PER_SECOND = 1e9;

    private final List<Double> boundsSeconds;
    private final long[] buckets;
    private long count;
    private double sumSeconds;

    /** Takes the upper bounds of the buckets, in rising order. */
    public Histogram(List<Double> boundsSeconds) {
        this.boundsSeconds = List.copyOf(boundsSeconds);
        this.buckets = new long[boundsSeconds.size()];
    }

    public void add(long nanos) {
        double seconds = nanos / NANOS_PER_SECOND;
        count++;
        sumSeconds += seconds;
        for (int i = 0; i < buckets.length; i++) {
            buckets[i] += seconds <= boundsSeconds.get(i) ? 1 : 0;
        }
    }

    public List<Double> boundsSeconds() {
        return boundsSeconds;
    }

    /** Returns the number of durations up to the bound with that index. */
    public long bucket(int index) {
        return buckets[index];
    }

    public long count() {
        return count;
    }

    public double sumSeconds() {
        return sumSeconds;
    }
}
