package dev.fusebox.core.detect;

/** The distribution of inter-arrival times around their mean. Converts a silence to a suspicion level. */
public interface InterArrivalDistribution {
    /**
     * Returns -log10 of the probability that an interval exceeds the mean by more than {@code spreads}. Never falls as
     * the argument grows.
     */
    double level(double spreads);

    /** Returns the unit in which silence beyond the mean is measured; by default the standard deviation. */
    default double spread(double mean, double deviation) {
        return deviation;
    }
}
