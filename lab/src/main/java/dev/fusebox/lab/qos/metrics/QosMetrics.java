package dev.fusebox.lab.qos.metrics;

/**
 * The quality of service of one detector at one threshold (Chen, Toueg, Aguilera 2002, section 2.2).
 *
 * @param threshold the level from which the subject is suspected
 * @param detectionMeanNanos T_D: the mean time from a random crash to permanent suspicion; NaN without crashes
 * @param detectionP99Nanos the 99th percentile of T_D
 * @param mistakes the number of suspicions of a live subject
 * @param mistakeNanos the total duration of the mistakes
 * @param upNanos the total time for which a live subject was observed
 * @param failures the number of real failures in a group; a crash while the fuse is already burnt does not count
 * @param found the number of those that all live members eventually learnt of
 */
public record QosMetrics(
        double threshold,
        double detectionMeanNanos,
        double detectionP99Nanos,
        long mistakes,
        double mistakeNanos,
        double upNanos,
        int failures,
        int found) {
    private static final double NANOS_PER_HOUR = 3_600e9;

    /** Returns lambda_M, the mistake rate, per hour. */
    public double mistakesPerHour() {
        return mistakes / hours();
    }

    /** Returns how long a live subject was watched, in hours. */
    public double hours() {
        return upNanos / NANOS_PER_HOUR;
    }

    /** Returns T_MR, the mean time between mistakes, or NaN if there was no mistake. */
    public double recurrenceSeconds() {
        return mistakes == 0 ? Double.NaN : upNanos / mistakes / 1e9;
    }

    /** Returns T_M, the mean duration of a mistake, or NaN if there was no mistake. */
    public double durationMillis() {
        return mistakes == 0 ? Double.NaN : mistakeNanos / mistakes / 1e6;
    }

    /** Returns P_A, the probability that a query about a live subject is answered correctly. */
    public double queryAccuracy() {
        return 1 - mistakeNanos / upNanos;
    }
}
