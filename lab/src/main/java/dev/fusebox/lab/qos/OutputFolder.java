package dev.fusebox.lab.qos;

import dev.fusebox.lab.qos.metrics.QosFigure;
import dev.fusebox.lab.text.BadInput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The folder for output files, created on the first write. */
record OutputFolder(Path path) {
    /** Writes a file into the folder and returns its path. */
    Path write(String name, String text) {
        Path file = path.resolve(name);
        try {
            Files.createDirectories(path);
            Files.writeString(file, text);
        } catch (IOException unwritable) {
            throw new BadInput(file + ": cannot be written: " + unwritable.getMessage());
        }
        return file;
    }

    /** Writes each figure's chart of mistake rate against detection time. */
    void writeCharts(String prefix, QosLevel level, List<QosFigure> figures) {
        for (QosFigure figure : figures) {
            Chart chart = TradeoffCharts.RATE.thresholds(figure, level.labels(), figure.shortTitle());
            write(prefix + figure.key() + ".svg", chart.file());
        }
    }
}
