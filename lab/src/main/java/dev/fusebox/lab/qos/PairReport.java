package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.replay.TraceReader;
import dev.fusebox.lab.text.BadInput;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The report on single observers: every detector on generated and recorded traces. */
record PairReport(PairExperiment experiment, List<Path> traces) {
    /** Runs the experiment, writes the files, and returns the path of the HTML page. */
    Path into(OutputFolder folder, String command) {
        List<QosFigure> figures = new ArrayList<>();
        for (Path trace : traces) {
            figures.add(experiment.given(read(trace)));
        }
        figures.addAll(experiment.detectors());
        List<QosFigure> intervals = experiment.intervals();
        folder.write("qos.csv", Csv.of(QosLevel.PAIR, figures));
        folder.write("intervals.csv", Csv.of(QosLevel.PAIR, intervals));
        folder.writeCharts("", QosLevel.PAIR, figures);
        return folder.write("index.html", PairHtmlReport.of(figures, intervals, command));
    }

    private static HeartbeatArrivals read(Path trace) {
        try (Reader in = Files.newBufferedReader(trace, StandardCharsets.UTF_8)) {
            String name = String.valueOf(trace.getFileName());
            return HeartbeatArrivals.of(name, new TraceReader(in, trace.toString()));
        } catch (IOException unreadable) {
            throw new BadInput(trace + ": cannot be read: " + unreadable.getMessage());
        }
    }
}
