package dev.fusebox.lab.qos;

import dev.fusebox.core.time.Nanos;
import dev.fusebox.lab.detectors.TraceDetector;
import dev.fusebox.lab.qos.metrics.QosCurve;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One detector and the thresholds at which it is measured.
 *
 * @param label the name in files and legends
 * @param detector the detector's name in {@code lab replay}
 * @param set parameters other than threshold and interval
 * @param thresholds ascending
 * @param usual the default threshold
 */
record ThresholdSweep(String label, String detector, Map<String, String> set, List<Double> thresholds, double usual) {
    private static final Map<String, String> NOTHING = Map.of();

    /** Returns the sweeps of all detectors that need only arrival times. */
    static List<ThresholdSweep> all() {
        List<Double> phi =
                List.of(0.5, 1.0, 2.0, 3.0, 4.0, 6.0, 8.0, 12.0, 16.0, 24.0, 40.0, 72.0, 120.0, 200.0, 300.0);
        return List.of(
                new ThresholdSweep(
                        "Ping",
                        "ping",
                        Map.of("timeoutMillis", "200"),
                        List.of(1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 8.0, 10.0, 15.0, 20.0),
                        5),
                new ThresholdSweep(
                        "HeartbeatDeadline",
                        "deadline",
                        NOTHING,
                        List.of(0.22, 0.25, 0.3, 0.35, 0.42, 0.5, 0.6, 0.7, 0.85, 1.0, 1.25, 1.6, 2.0, 2.5, 3.2, 4.0),
                        1),
                new ThresholdSweep("PhiAccrual normal", "phi", NOTHING, phi, 8),
                new ThresholdSweep("PhiAccrual logistic", "phi", Map.of("distribution", "logistic"), phi, 8),
                new ThresholdSweep(
                        "PhiAccrual exponential",
                        "phi",
                        Map.of("distribution", "exponential"),
                        List.of(0.5, 0.6, 0.8, 1.0, 1.3, 1.7, 2.2, 3.0, 4.0, 6.0, 8.0, 10.0),
                        8),
                new ThresholdSweep(
                        "ChenEstimate",
                        "chen",
                        NOTHING,
                        List.of(0.1, 0.2, 0.3, 0.45, 0.7, 1.0, 1.4, 2.0, 2.8, 4.0, 5.6, 8.0, 12.0, 16.0),
                        1));
    }

    /** Returns a sweep of the default PhiAccrual at a single threshold. */
    static ThresholdSweep phi(double threshold) {
        return new ThresholdSweep("PhiAccrual normal", "phi", NOTHING, List.of(threshold), threshold);
    }

    /** Returns a sweep of the default PhiAccrual at the thresholds that the group experiments use. */
    static ThresholdSweep ofFew() {
        return new ThresholdSweep("one observer, each 200 ms", "phi", NOTHING, List.of(1.0, 4.0, 8.0, 16.0, 40.0), 8);
    }

    /** Returns the detector for a subject that sends at this interval. */
    TraceDetector at(double threshold, long intervalNanos) {
        Map<String, String> all = new TreeMap<>(set);
        all.put("threshold", Double.toString(threshold));
        all.put("intervalMillis", Double.toString((double) intervalNanos / Nanos.ofMillis(1)));
        return TraceDetector.of(detector, all);
    }

    /** Measures the detector at each threshold. */
    QosCurve over(HeartbeatArrivals arrivals) {
        return new QosCurve(
                label,
                usual,
                thresholds.stream()
                        .map(t -> DetectorMeter.measure(arrivals, at(t, arrivals.intervalNanos())))
                        .toList());
    }
}
