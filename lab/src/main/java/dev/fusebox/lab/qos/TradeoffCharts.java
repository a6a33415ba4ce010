package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.Chart.Line;
import dev.fusebox.lab.qos.Chart.Point;
import dev.fusebox.lab.qos.QosLevel.ChartLabels;
import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import dev.fusebox.lab.text.NumberFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/** The kinds of chart. Each has the mean detection time on the x axis and one accuracy metric on the y axis. */
enum TradeoffCharts {
    RATE("Mistake rate", "none", ChartLabels::rate, QosMetrics::mistakesPerHour),
    WRONG_ANSWERS("Wrong answers", "0", w -> "1 - query accuracy", q -> 1 - q.queryAccuracy()),
    DURATION("Mistake duration", "none", ChartLabels::duration, QosMetrics::durationMillis);

    private final String title;
    private final String lane;
    private final Function<ChartLabels, String> label;
    private final ToDoubleFunction<QosMetrics> price;

    TradeoffCharts(String title, String lane, Function<ChartLabels, String> label, ToDoubleFunction<QosMetrics> price) {
        this.title = title;
        this.lane = lane;
        this.label = label;
        this.price = price;
    }

    /** Returns a chart with one curve per detector and one point per threshold. */
    Chart thresholds(QosFigure figure, ChartLabels labels) {
        return thresholds(figure, labels, title);
    }

    /** Returns a chart with one curve per detector and one point per threshold, under the given title. */
    Chart thresholds(QosFigure figure, ChartLabels labels, String otherTitle) {
        List<Line> lines = new ArrayList<>();
        for (QosCurve curve : figure.curves()) {
            lines.add(new Line(
                    curve.label(),
                    lines.size(),
                    curve.points().stream()
                            .filter(q -> !Double.isNaN(q.detectionMeanNanos()))
                            .map(q -> point(curve, q, labels))
                            .toList()));
        }
        return new Chart(otherTitle, labels.detection(), label.apply(labels), lane, lines);
    }

    /** Returns a chart with one curve per figure and one point per interval. */
    Chart intervals(List<QosFigure> figures, ChartLabels labels) {
        List<Line> lines = new ArrayList<>();
        for (QosFigure figure : figures) {
            lines.add(new Line(
                    figure.title(),
                    lines.size(),
                    figure.curves().stream()
                            .map(c -> point(c, c.points().getFirst(), labels))
                            .toList()));
        }
        return new Chart(title, labels.detection(), label.apply(labels), lane, lines);
    }

    private Point point(QosCurve curve, QosMetrics quality, ChartLabels labels) {
        String tip = String.format(
                Locale.ROOT,
                "%s, %s %s: detects in %.0f ms (99 %% within %.0f ms), %d %s in %.1f h",
                curve.label(),
                labels.parameter(),
                NumberFormatter.six(quality.threshold()),
                quality.detectionMeanNanos() / 1e6,
                quality.detectionP99Nanos() / 1e6,
                quality.mistakes(),
                labels.mistakes(),
                quality.hours());
        return new Point(
                quality.detectionMeanNanos() / 1e6,
                price.applyAsDouble(quality),
                quality.threshold() == curve.usual(),
                tip);
    }
}
