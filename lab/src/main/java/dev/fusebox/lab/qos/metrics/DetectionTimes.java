package dev.fusebox.lab.qos.metrics;

/**
 * A histogram of detection times in milliseconds. A sample's weight is the length of the period in which a crash would
 * have had that detection time.
 */
public final class DetectionTimes {
    private static final int LONGEST_MILLIS = 60_000;
    private static final double NANOS_PER_MILLI = 1e6;
    private static final int SAMPLES_PER_SPAN = 4;

    private final double[] weights = new double[LONGEST_MILLIS + 1];
    private double total;
    private double sum;

    /** Adds one detection time. */
    public void add(double nanos, double weight) {
        weights[(int) Math.min(LONGEST_MILLIS, Math.max(0, nanos) / NANOS_PER_MILLI)] += weight;
        sum += Math.max(0, nanos) * weight;
        total += weight;
    }

    /** Adds crashes spread evenly between two heartbeats, all of which are suspected at {@code suspectedNanos}. */
    public void addCrashBetween(long sentNanos, long nextSentNanos, long suspectedNanos) {
        double span = nextSentNanos - sentNanos;
        for (int i = 0; i < SAMPLES_PER_SPAN; i++) {
            double crash = sentNanos + span * (i + 0.5) / SAMPLES_PER_SPAN;
            add(suspectedNanos - crash, span / SAMPLES_PER_SPAN);
        }
    }

    /** Returns whether nothing was added. */
    public boolean isEmpty() {
        return total == 0;
    }

    /** Returns the weighted mean, or 0 if the histogram is empty. */
    public double meanNanos() {
        return total == 0 ? 0 : sum / total;
    }

    /** Returns the weighted quantile for a share between 0 and 1. */
    public double quantileNanos(double share) {
        double below = 0;
        for (int millis = 0; millis <= LONGEST_MILLIS; millis++) {
            below += weights[millis];
            if (below >= share * total) {
                return (millis + 0.5) * NANOS_PER_MILLI;
            }
        }
        return LONGEST_MILLIS * NANOS_PER_MILLI;
    }
}
