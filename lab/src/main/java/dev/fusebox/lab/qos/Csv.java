package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import dev.fusebox.lab.text.NumberFormatter;
import java.util.List;

/** Formats all points as CSV. Mistake recurrence and duration are empty for a point without mistakes. */
final class Csv {
    private static final String HEADER =
            "level,conditions,detector,threshold,usual,detection_mean_ms,detection_p99_ms,mistakes,mistakes_per_hour,"
                    + "mistake_recurrence_s,mistake_duration_ms,query_accuracy,observed_hours";

    private Csv() {}

    /** Formats the results. Groups have two more columns: the number of real failures, and of those detected. */
    static String of(QosLevel level, List<QosFigure> figures) {
        boolean groups = level.group().isPresent();
        StringBuilder csv = new StringBuilder(HEADER).append(groups ? ",failures,found\n" : "\n");
        for (QosFigure figure : figures) {
            for (QosCurve curve : figure.curves()) {
                for (QosMetrics q : curve.points()) {
                    csv.append(line(level, figure.key(), curve, q));
                    csv.append(groups ? "," + q.failures() + "," + q.found() + "\n" : "\n");
                }
            }
        }
        return csv.toString();
    }

    private static String line(QosLevel level, String conditions, QosCurve curve, QosMetrics q) {
        return String.join(
                ",",
                level.key(),
                quoted(conditions),
                curve.label(),
                NumberFormatter.six(q.threshold()),
                q.threshold() == curve.usual() ? "yes" : "no",
                orEmpty(q.detectionMeanNanos() / 1e6),
                orEmpty(q.detectionP99Nanos() / 1e6),
                Long.toString(q.mistakes()),
                NumberFormatter.six(q.mistakesPerHour()),
                orEmpty(q.recurrenceSeconds()),
                orEmpty(q.durationMillis()),
                Double.toString(q.queryAccuracy()),
                NumberFormatter.six(q.hours()));
    }

    private static String orEmpty(double value) {
        return Double.isNaN(value) ? "" : NumberFormatter.six(value);
    }

    private static String quoted(String text) {
        return text.matches("[\\w.-]*") ? text : '"' + text.replace("\"", "\"\"") + '"';
    }
}
