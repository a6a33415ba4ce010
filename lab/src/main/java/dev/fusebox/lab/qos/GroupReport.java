package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.group.GroupExperiment;
import dev.fusebox.lab.qos.metrics.QosCurve;
import dev.fusebox.lab.qos.metrics.QosFigure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The report on whole groups, at the verdict level or the fuse level.
 *
 * @param pairs the single-observer experiment, for comparison
 */
record GroupReport(QosLevel level, GroupExperiment experiment, PairExperiment pairs) {
    /** Runs the experiment, writes the files, and returns the path of the HTML page. */
    Path into(OutputFolder folder, String command) {
        List<QosFigure> measured = experiment.figures();
        List<QosFigure> figures = new ArrayList<>();
        for (int i = 0; i < measured.size(); i++) {
            QosFigure figure = measured.get(i);
            List<QosCurve> curves = new ArrayList<>(figure.curves());
            curves.add(pairs.oneObserver(experiment.conditions().get(i)));
            figures.add(new QosFigure(figure.key(), figure.title(), curves));
        }
        folder.write(level.key() + ".csv", Csv.of(level, measured));
        folder.writeCharts(level.key() + "-", level, figures);
        return folder.write(level.key() + ".html", GroupHtmlReport.of(level, measured, figures, command));
    }
}
