package dev.fusebox.agent.application;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads from the kernel how much longer than on a quiet node a program takes now. A pod sees its node's figures. */
public final class NodeLoad {
    private final Path proc;
    private final long processors;

    /** Takes the folder of the proc file system. */
    public NodeLoad(Path proc) {
        this.proc = proc;
        this.processors = read(proc.resolve("stat"))
                .lines()
                .filter(line -> line.startsWith("cpu") && !line.startsWith("cpu "))
                .count();
    }

    /** Returns the last minute's load average for each processor; at least 1, and 1 if it is unknown. */
    public double slowdown() {
        String average = read(proc.resolve("loadavg")).split(" ", 2)[0];
        try {
            return processors == 0 ? 1 : Math.max(1, Double.parseDouble(average) / processors);
        } catch (NumberFormatException unknown) {
            return 1;
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException unknown) {
            return "";
        }
    }
}
