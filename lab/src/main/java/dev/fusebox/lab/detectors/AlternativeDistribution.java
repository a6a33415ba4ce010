package dev.fusebox.lab.detectors;

import dev.fusebox.core.detect.InterArrivalDistribution;
import dev.fusebox.core.detect.NormalTail;
import java.util.Locale;

/** Distributions to try with PhiAccrual instead of the normal distribution, which the paper and real groups use. */
enum AlternativeDistribution implements InterArrivalDistribution {
    /**
     * The logistic approximation of the normal distribution, P(Z > y) = 1 / (1 + exp(y (1.5976 + 0.070566 y^2)))
     * (Bowling, Khasawneh, Kaewkuekool, Cho: A logistic approximation to the cumulative normal distribution, JIEM 2009,
     * in the form that Akka uses). The absolute error is 1.4e-4, so it is accurate only near the mean; in the tail it
     * gives higher suspicion levels.
     */
    LOGISTIC {
        @Override
        public double level(double spreads) {
            double x = spreads * (1.5976 + 0.070566 * spreads * spreads);
            // log10(1 + exp(x)), without overflow and without losing precision when exp(x) is small.
            return (Math.max(x, 0.0) + Math.log1p(Math.exp(-Math.abs(x)))) / Math.log(10);
        }
    },

    /** Exponential, as in Cassandra. Uses only the mean; detects slowly, but makes few mistakes. */
    EXPONENTIAL {
        @Override
        public double level(double spreads) {
            // log10(e) with four digits, as in Cassandra. A silence equal to the mean has spreads = 0.
            return (1 + spreads) * 0.4343;
        }

        @Override
        public double spread(double mean, double deviation) {
            return mean;
        }
    };

    /** Returns the distribution of that name. */
    static InterArrivalDistribution of(String name) {
        return name.equals("normal") ? new NormalTail() : valueOf(name.toUpperCase(Locale.ROOT));
    }
}
