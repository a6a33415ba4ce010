package dev.fusebox.lab.qos.group;

import dev.fusebox.lab.qos.metrics.QosFigure;
import java.util.List;

/**
 * The curves of groups under one set of conditions.
 *
 * @param key the name in output files
 * @param title the display title
 */
public record GroupFigure(String key, String title, List<GroupCurve> curves) {
    public GroupFigure {
        curves = List.copyOf(curves);
    }

    /** Returns the curves without the detection counts. */
    public QosFigure figure() {
        return new QosFigure(key, title, curves.stream().map(GroupCurve::curve).toList());
    }
}
