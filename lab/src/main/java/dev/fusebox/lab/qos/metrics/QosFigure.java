package dev.fusebox.lab.qos.metrics;

import java.util.List;

/**
 * The curves under one set of conditions.
 *
 * @param key the name in output files
 * @param title the display title
 * @param curves one per detector
 */
public record QosFigure(String key, String title, List<QosCurve> curves) {
    public QosFigure {
        curves = List.copyOf(curves);
    }

    /** Returns the title up to its colon. */
    public String shortTitle() {
        int colon = title.indexOf(':');
        return colon < 0 ? title : title.substring(0, colon);
    }
}
