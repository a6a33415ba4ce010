package dev.fusebox.lab.sim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CpuWaitsTest {
    private static final long SECOND = 1_000_000_000L;
    private static final int A_SECOND = 40;

    /** The expected values were measured next to busy pods. */
    @ParameterizedTest
    @CsvSource({"0.5, 2", "0.9, 14", "0.99, 99", "0.999, 272"})
    void simulatedCpuWaitsMatchTheQuantilesMeasuredOnABusyNode(double quantile, double millis) {
        double[] sorted = waits(1, 0, 20_000);
        Arrays.sort(sorted);

        assertThat(sorted[(int) (quantile * sorted.length)]).isCloseTo(millis, within(0.15 * millis));
        assertThat(sorted[sorted.length - 1]).isLessThanOrEqualTo(789);
    }

    @Test
    void simulatedLongCpuWaitsClusterInSomeSecondsInsteadOfSpreadingEvenly() {
        double[] waits = waits(1, 0, 5_000);
        double[] longestOfEach = new double[5_000];
        for (int i = 0; i < waits.length; i++) {
            longestOfEach[i / A_SECOND] = Math.max(longestOfEach[i / A_SECOND], waits[i]);
        }

        assertThat(share(longestOfEach, 99)).as("seconds with a wait of 99 ms").isBetween(0.05, 0.14);
        assertThat(share(longestOfEach, 14)).as("if all were alike, 0.98").isLessThan(0.6);
    }

    @Test
    void simulatedCpuWaitsAreCorrelatedBetweenMembersOfTheSameNode() {
        double[] mine = waits(1, 0, 2_000);

        assertThat(together(mine, waits(1, 2, 2_000))).isGreaterThan(3 * together(mine, waits(1, 1, 2_000)));
    }

    @Test
    void largerRandomDrawNeverGivesAShorterSimulatedCpuWait() {
        for (double fixed = 0; fixed < 1; fixed += 0.1) {
            double before = -1;
            for (double draw = 0; draw < 1; draw += 0.001) {
                double wait = CpuWaits.millis(CpuWaits.exceeding(fixed, draw));
                assertThat(wait).isGreaterThanOrEqualTo(before);
                before = wait;
            }
        }
    }

    @Test
    void simulatedCpuWaitsRepeatForASeedAndGrowInProportionToTheScale() {
        assertThat(waits(4, 0, 10)).isEqualTo(waits(4, 0, 10)).isNotEqualTo(waits(5, 0, 10));
        assertThat(new CpuWaits(1, 1, 1).nextNanos(0, 4, 0))
                .isCloseTo(4 * new CpuWaits(1, 1, 1).nextNanos(0, 1, 0), within(4L));
    }

    /** Waits of one member of four on two nodes, in milliseconds. */
    private static double[] waits(long seed, int member, int seconds) {
        CpuWaits waits = new CpuWaits(seed, 4, 2);
        double[] drawn = new double[seconds * A_SECOND];
        for (int i = 0; i < drawn.length; i++) {
            drawn[i] = waits.nextNanos(member, 1, i * SECOND / A_SECOND) / 1e6;
        }
        return drawn;
    }

    private static double share(double[] values, double atLeast) {
        return DoubleStream.of(values).filter(v -> v >= atLeast).count() / (double) values.length;
    }

    /** Returns how often both members have a long wait at the same time. */
    private static double together(double[] one, double[] other) {
        int both = 0;
        for (int i = 0; i < one.length; i++) {
            both += one[i] > 50 && other[i] > 50 ? 1 : 0;
        }
        return both / (double) one.length;
    }
}
