package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.qos.metrics.QosMetrics;
import java.util.ArrayList;
import java.util.List;

/** Renders the HTML page for the verdict level or the fuse level. */
final class GroupHtmlReport {
    private static final String COMMON = """
            Eight members on eight nodes run the agent's own classes in the simulator, under the conditions of the pair level: the same links,
            and processes that stand still as a whole where a sender did. A crash is one of a random member at a random moment; nothing else is
            a failure: a pause of 2 s is none. Curves are detectors as a group can select them, by what a group can set: PhiAccrual's threshold
            (1, 4, 8, 16, 40) at three intervals, a timeout, or the interval. The large filled marker is the default. Grey: what one observer
            alone suspects, PhiAccrual each 200 ms, in mistakes per hour and pair.""";

    private GroupHtmlReport() {}

    /** Renders the page. Each figure in {@code withReference} has the measured curves, then one reference curve. */
    static String of(QosLevel level, List<QosFigure> measured, List<QosFigure> withReference, String command) {
        HtmlPage page = new HtmlPage(
                level == QosLevel.VERDICT ? "Verdicts: efficiency and accuracy" : "The fuse: efficiency and accuracy");
        page.paragraph(COMMON);
        page.paragraph(level == QosLevel.VERDICT ? """
                          Here a verdict changes nothing (fate None). To the right: from a crash until a survivor has its verdict, the mean
                          over all survivors. Upwards: verdicts about members that had not failed, how long these stood, and how likely a
                          question of one member about another is answered wrongly.""" : """
                          Here a verdict burns the fuse (fate Notify) and the operator forms the next epoch. To the right: from a crash until
                          the last live member is told. Upwards: how often a group in which nothing failed is told of a burn, how long until
                          all its members are intact again, and how likely a healthy group is found without an intact fuse.""");
        page.madeBy(command, level.key() + ".csv");
        for (int i = 0; i < measured.size(); i++) {
            page.figure(withReference.get(i), level);
            table(page, level, measured.get(i));
        }
        return page.end();
    }

    private static void table(HtmlPage page, QosLevel level, QosFigure figure) {
        List<List<String>> rows = new ArrayList<>();
        for (QosCurve curve : figure.curves()) {
            for (QosMetrics q : curve.points()) {
                if (q.threshold() == curve.usual()) {
                    List<String> row = new ArrayList<>(PairHtmlReport.row(curve.label(), q));
                    row.add(q.found() + " of " + q.failures());
                    rows.add(row);
                }
            }
        }
        page.table(
                List.of(
                        "by default",
                        "set to",
                        "detection mean, ms",
                        "99 %, ms",
                        level.labels().mistakes() + " / h",
                        "lasting, ms",
                        "query accuracy",
                        "failures found by all"),
                rows);
    }
}
