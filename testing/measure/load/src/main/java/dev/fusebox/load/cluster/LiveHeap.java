package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.Command;
import dev.fusebox.harness.command.CommandFailure;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The objects of a JVM that survive a full collection. */
public record LiveHeap(Map<String, Long> bytesByClass) {
    private static final Pattern ROW = Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)");
    private static final int NAMED_CLASSES = 8;

    static LiveHeap of(long pid) {
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        String histogram = new Command(List.of(jcmd, Long.toString(pid), "GC.class_histogram"), Map.of())
                .run(Duration.ofMinutes(1));
        Map<String, Long> bytes = ROW.matcher(histogram)
                .results()
                // The collector leaves some dead space in place, and covers it with these objects.
                .filter(row -> !row.group(2).contains("jdk.internal.vm.Filler"))
                .collect(Collectors.toMap(row -> row.group(2), row -> Long.parseLong(row.group(1)), Long::sum));
        if (bytes.isEmpty()) {
            throw new CommandFailure("jcmd printed no histogram: " + histogram);
        }
        return new LiveHeap(bytes);
    }

    public long bytes() {
        return bytesByClass.values().stream().mapToLong(Long::longValue).sum();
    }

    /** Names the classes that have grown most. */
    public String growthSince(LiveHeap before) {
        return bytesByClass.entrySet().stream()
                .map(row ->
                        Map.entry(row.getKey(), row.getValue() - before.bytesByClass.getOrDefault(row.getKey(), 0L)))
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(NAMED_CLASSES)
                .map(row -> row.getKey() + " " + row.getValue() / 1024 + " KiB")
                .collect(Collectors.joining(", "));
    }
}
