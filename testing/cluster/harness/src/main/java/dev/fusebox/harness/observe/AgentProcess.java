package dev.fusebox.harness.observe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * An agent in a pod on this machine, as the kernel shows its process.
 *
 * @param folder of the process, such as {@code /proc/7}
 */
record AgentProcess(Path folder, String namespace, String pod) {
    private static final String NAMESPACE = "FUSEBOX_NAMESPACE=";
    private static final String POD = "FUSEBOX_POD_NAME=";

    /**
     * One thread, as {@code schedstat} counts it since it began.
     *
     * @param name cut off by the kernel after 15 characters
     * @param ranNanos on a processor
     * @param waitedNanos ready to run, and given no processor
     */
    record Usage(Path thread, String name, long ranNanos, long waitedNanos) {}

    /** All that run now, below {@code /proc}. */
    static List<AgentProcess> all(Path processes) {
        return numbered(processes).stream()
                .map(AgentProcess::in)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Its threads of those names; none if it has ended. */
    List<Usage> threads(Predicate<String> names) {
        List<Usage> threads = new ArrayList<>();
        for (Path thread : numbered(folder.resolve("task"))) {
            String name = read(thread.resolve("comm")).strip();
            if (!names.test(name)) {
                continue;
            }
            String[] numbers = read(thread.resolve("schedstat")).strip().split(" ");
            if (numbers.length >= 2) {
                threads.add(new Usage(thread, name, Long.parseLong(numbers[0]), Long.parseLong(numbers[1])));
            }
        }
        return threads;
    }

    /** Empty for what is no agent in a pod: the chart gives these to agents alone. */
    private static Optional<AgentProcess> in(Path process) {
        List<String> environment = List.of(read(process.resolve("environ")).split("\0"));
        return value(environment, NAMESPACE)
                .flatMap(namespace -> value(environment, POD).map(pod -> new AgentProcess(process, namespace, pod)));
    }

    private static Optional<String> value(List<String> environment, String name) {
        return environment.stream()
                .filter(one -> one.startsWith(name))
                .map(one -> one.substring(name.length()))
                .findFirst();
    }

    private static List<Path> numbered(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(
                            entry -> entry.getFileName().toString().chars().allMatch(Character::isDigit))
                    .toList();
        } catch (IOException | UncheckedIOException ended) {
            return List.of();
        }
    }

    /** Nothing of a process or thread that has ended. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
