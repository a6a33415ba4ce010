package dev.fusebox.lab.detectors;

import dev.fusebox.core.detect.Distribution;
import dev.fusebox.core.detect.NormalTail;
import java.util.Locale;

/** Distributions that PhiAccrual can be tried with beside the normal one, which is the paper's and that of groups. */
enum AlternativeDistribution implements Distribution {
    /**
     * The logistic curve as a stand-in for the normal one, P(Z > y) = 1 / (1 + exp(y (1.5976 + 0.070566 y^2))) (Bowling, Khasawneh,
     * Kaewkuekool, Cho: A logistic approximation to the cumulative normal distribution, JIEM 2009, in the form that Akka uses):
     * exact to 1.4e-4 of probability, that is only near the mean; far out it is the stricter one.
     */
    LOGISTIC {
        @Override
        public double level(double spreads) {
            double x = spreads * (1.5976 + 0.070566 * spreads * spreads);
            // log10(1 + exp(x)), without overflow and without losing what is small beside 1.
            return (Math.max(x, 0.0) + Math.log1p(Math.exp(-Math.abs(x)))) / Math.log(10);
        }
    },

    /** Exponential, as in Cassandra: knows the mean only; slow to be sure, and hard to mislead. */
    EXPONENTIAL {
        @Override
        public double level(double spreads) {
            // log10(e) with four digits, as Cassandra has it; a silence of one mean is 0 spreads beyond it.
            return (1 + spreads) * 0.4343;
        }

        @Override
        public double spread(double mean, double deviation) {
            return mean;
        }
    };

    /** The distribution of that name. */
    static Distribution of(String name) {
        return name.equals("normal") ? new NormalTail() : valueOf(name.toUpperCase(Locale.ROOT));
    }
}
