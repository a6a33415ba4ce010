package dev.fusebox.lab.detectors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.fusebox.core.detect.InterArrivalDistribution;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlternativeDistributionTest {
    @ParameterizedTest
    @ValueSource(doubles = {-3, -1, 0, 0.5, 1, 2, 4, 6})
    void logisticSuspicionLevelMatchesTheCubicLogisticFormula(double y) {
        double tail = 1 / (1 + Math.exp(y * (1.5976 + 0.070566 * y * y)));
        assertThat(AlternativeDistribution.LOGISTIC.level(y)).isCloseTo(-Math.log10(tail), within(1e-12));
    }

    @Test
    void logisticSuspicionLevelKeepsItsPrecisionFarBelowTheMean() {
        double x = -8 * (1.5976 + 0.070566 * 64);
        assertThat(AlternativeDistribution.LOGISTIC.level(-8))
                .isCloseTo(Math.exp(x) / Math.log(10), withinPercentage(1e-9));
    }

    @Test
    void logisticDistributionApproximatesTheNormalWithinFourDeviations() {
        for (double y = -4; y <= 4; y += 0.05) {
            double normal = Math.pow(10, -AlternativeDistribution.of("normal").level(y));
            assertThat(Math.pow(10, -AlternativeDistribution.LOGISTIC.level(y))).isCloseTo(normal, within(1.5e-4));
        }
    }

    @Test
    void exponentialSuspicionLevelIsElapsedTimeOverTheMeanTimesLog10OfE() {
        double spread = AlternativeDistribution.EXPONENTIAL.spread(200, 40);
        assertThat(AlternativeDistribution.EXPONENTIAL.level((3_000 - 200) / spread))
                .isCloseTo(3_000.0 / 200 * 0.4343, within(1e-12));
    }

    @ParameterizedTest
    @ValueSource(strings = {"normal", "logistic", "exponential"})
    void suspicionLevelOfEveryDistributionIsFiniteAndNeverFalls(String name) {
        InterArrivalDistribution distribution = AlternativeDistribution.of(name);
        double before = Double.NEGATIVE_INFINITY;
        for (double spreads = -2_000; spreads < 2_000; spreads += 0.1) {
            double level = distribution.level(spreads);
            assertThat(level).isFinite().isGreaterThanOrEqualTo(before);
            before = level;
        }
    }
}
