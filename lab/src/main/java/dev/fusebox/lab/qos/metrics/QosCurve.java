package dev.fusebox.lab.qos.metrics;

import java.util.List;

/**
 * The metrics of one detector over a range of thresholds.
 *
 * @param label the detector's name
 * @param usual the default threshold
 * @param points ordered by threshold
 */
public record QosCurve(String label, double usual, List<QosMetrics> points) {
    public QosCurve {
        points = List.copyOf(points);
    }
}
