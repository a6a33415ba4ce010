package dev.fusebox.lab.qos;

import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Measures single observers: every detector that judges arrival times, and PhiAccrual at several intervals.
 * Deterministic: the same seed and durations give the same figures.
 *
 * @param tried the conditions to measure under
 * @param traceNanos the length of a generated trace
 * @param seed the random seed
 * @param progress called with the name of each stage before it starts
 */
record PairExperiment(List<ExperimentConditions> tried, long traceNanos, long seed, Consumer<String> progress) {

    private static final long INTERVAL_NANOS = Nanos.ofMillis(200);
    private static final List<Long> INTERVALS_MILLIS = List.of(50L, 100L, 200L, 500L, 1_000L, 2_000L);
    private static final double USUAL_PHI = 8;

    /** Measures every detector under each of the conditions. */
    List<QosFigure> detectors() {
        List<QosFigure> figures = new ArrayList<>();
        for (ExperimentConditions conditions : tried) {
            progress.accept(conditions.key());
            figures.add(
                    new QosFigure(conditions.key(), conditions.title(), curves(generated(conditions, INTERVAL_NANOS))));
        }
        return figures;
    }

    /** Measures every arrival-based detector on a recorded trace. */
    QosFigure given(HeartbeatArrivals arrivals) {
        progress.accept(arrivals.key());
        return new QosFigure(arrivals.key(), arrivals.title(), curves(arrivals));
    }

    /** Measures PhiAccrual at its default threshold. Each figure has one single-point curve per interval. */
    List<QosFigure> intervals() {
        List<QosFigure> figures = new ArrayList<>();
        for (ExperimentConditions conditions : tried) {
            progress.accept(conditions.key() + ", intervals");
            List<QosCurve> curves = INTERVALS_MILLIS.stream()
                    .map(millis -> {
                        HeartbeatArrivals arrivals = generated(conditions, Nanos.ofMillis(millis));
                        QosCurve curve = ThresholdSweep.phi(USUAL_PHI).over(arrivals);
                        double usual = Nanos.ofMillis(millis) == INTERVAL_NANOS ? USUAL_PHI : Double.NaN;
                        return new QosCurve(curve.label() + " each " + millis + " ms", usual, curve.points());
                    })
                    .toList();
            figures.add(new QosFigure(conditions.key(), conditions.key(), curves));
        }
        return figures;
    }

    /** Measures one PhiAccrual observer at the default interval and a few thresholds. */
    QosCurve oneObserver(ExperimentConditions conditions) {
        return ThresholdSweep.ofFew().over(generated(conditions, INTERVAL_NANOS));
    }

    private HeartbeatArrivals generated(ExperimentConditions conditions, long intervalNanos) {
        SplittableRandom random = new SplittableRandom(seed + conditions.ordinal());
        return HeartbeatArrivals.of(conditions, intervalNanos, traceNanos, random);
    }

    private static List<QosCurve> curves(HeartbeatArrivals arrivals) {
        return ThresholdSweep.all().stream().map(s -> s.over(arrivals)).toList();
    }
}
