package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.QosLevel.ChartLabels;
import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import dev.fusebox.lab.text.NumberFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Renders the HTML page for single observers. */
final class PairHtmlReport {
    private static final ChartLabels LABELS = QosLevel.PAIR.labels();

    private PairHtmlReport() {}

    static String of(List<QosFigure> figures, List<QosFigure> intervals, String command) {
        HtmlPage page = new HtmlPage("Failure detectors: efficiency and accuracy");
        page.paragraph("""
                A failure detector can be quick or it can be right; its threshold is the dial between the two. Each curve is one detector as
                its dial is turned: to the left it is quicker, further down it errs less, so the curve nearest to the lower left corner is
                the best one there. The large filled marker is what a group uses by default (Ping: five missed replies of 200 ms, which
                waits as long as the default, one reply of 1000 ms). All detectors saw the same arrivals. HeartbeatPath and GossipCounter
                need a whole group: <code>--level verdict</code> and <code>--level fuse</code> measure them. The metrics are
                those of Chen, Toueg and Aguilera (2002): how long a crash at a random moment stays unnoticed; how often a live subject is
                suspected; how long that lasts; how likely a question at a random moment is answered wrongly. This is what <em>one
                observer</em> suspects: a verdict needs several of them.""");
        page.madeBy(command, "qos.csv");
        for (QosFigure figure : figures) {
            page.figure(figure, QosLevel.PAIR);
            table(page, figure);
        }
        intervals(page, intervals);
        return page.end();
    }

    private static void table(HtmlPage page, QosFigure figure) {
        List<List<String>> rows = new ArrayList<>();
        for (QosCurve curve : figure.curves()) {
            for (QosMetrics q : curve.points()) {
                if (q.threshold() == curve.usual()) {
                    rows.add(row(curve.label(), q));
                }
            }
        }
        page.table(
                List.of(
                        "at the usual threshold",
                        "threshold",
                        "detection mean, ms",
                        "99 %, ms",
                        "mistakes / h",
                        "lasting, ms",
                        "query accuracy"),
                rows);
    }

    /** Returns the columns that tables of all levels share. */
    static List<String> row(String label, QosMetrics q) {
        return List.of(
                label,
                NumberFormatter.six(q.threshold()),
                millis(q.detectionMeanNanos()),
                millis(q.detectionP99Nanos()),
                q.mistakes() == 0
                        ? "none in " + HtmlPage.rounded(q.hours()) + " h"
                        : HtmlPage.rounded(q.mistakesPerHour()),
                q.mistakes() == 0 ? "" : HtmlPage.rounded(q.durationMillis()),
                String.format(Locale.ROOT, "%.6f", q.queryAccuracy()));
    }

    private static String millis(double nanos) {
        return Double.isNaN(nanos) ? "" : String.format(Locale.ROOT, "%.0f", nanos / 1e6);
    }

    /** Appends the interval charts: each curve is PhiAccrual at its default threshold, each point an interval. */
    private static void intervals(HtmlPage page, List<QosFigure> intervals) {
        if (intervals.isEmpty()) {
            return;
        }
        page.heading("The other dial: the interval");
        page.paragraph("""
                PhiAccrual, normal, at its usual threshold, with heartbeats each 50, 100, 200, 500, 1000 and 2000 ms (from left to right; the
                large marker is 200 ms). Twice the interval is twice the wait and half the messages. What a pause of the sender costs is a
                matter of milliseconds, so a longer interval forgives more; what a lost heartbeat costs is a matter of intervals, so there it
                makes mistakes rarer and longer.""");
        page.legend(intervals.stream().map(QosFigure::title).toList());
        page.charts(List.of(
                TradeoffCharts.RATE.intervals(intervals, LABELS),
                TradeoffCharts.WRONG_ANSWERS.intervals(intervals, LABELS)));
    }
}
