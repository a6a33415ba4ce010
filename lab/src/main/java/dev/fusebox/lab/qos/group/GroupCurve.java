package dev.fusebox.lab.qos.group;

import dev.fusebox.lab.qos.metrics.QosCurve;
import java.util.List;

/**
 * A curve, with the count of detected failures at each point.
 *
 * @param found in the order of the points
 */
public record GroupCurve(QosCurve curve, List<DetectionCount> found) {
    public GroupCurve {
        found = List.copyOf(found);
    }
}
