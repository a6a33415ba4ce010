package dev.fusebox.harness.observe;

import dev.fusebox.harness.cluster.MemberPod;
import dev.fusebox.harness.cluster.SampleWorkload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the applications' logs from the files of the embedded cluster's nodes, which works without the API server.
 *
 * @param nodes the folder that has a folder for each node
 */
public record NodeLogs(Path nodes, String namespace) {
    /** A line of the container runtime: {@code TIME STREAM FLAG TEXT}. */
    private record Line(Instant at, String text) {}

    /** Returns the notifications that the pod's application has logged, over all its restarts. */
    public SampleLog read(MemberPod pod) {
        String text = starts(pod).stream().flatMap(List::stream).map(Line::text).collect(Collectors.joining("\n"));
        return SampleLog.read(pod.name(), text);
    }

    /** Returns whether a container of the pod's application logged its first line after that time. */
    public boolean startedAfter(MemberPod pod, Instant time) {
        return starts(pod).stream().anyMatch(lines -> lines.getFirst().at().isAfter(time));
    }

    /** Returns the lines of each start of the container that has logged any, oldest start first. */
    private List<List<Line>> starts(MemberPod pod) {
        Path folder = nodes.resolve(pod.node())
                .resolve("pod-logs")
                .resolve(namespace + "_" + pod.name() + "_" + pod.uid())
                .resolve(SampleWorkload.APPLICATION);
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(NodeLogs::lines)
                    .filter(lines -> !lines.isEmpty())
                    .sorted(Comparator.comparing(lines -> lines.getFirst().at()))
                    .toList();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static List<Line> lines(Path file) {
        List<Line> lines = new ArrayList<>();
        try {
            for (String line : Files.readAllLines(file)) {
                String[] fields = line.split(" ", 4);
                if (fields.length == 4) {
                    lines.add(new Line(Instant.parse(fields[0]), fields[3]));
                }
            }
            return lines;
        } catch (NoSuchFileException removedByTheKubelet) {
            return List.of();
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }
}
