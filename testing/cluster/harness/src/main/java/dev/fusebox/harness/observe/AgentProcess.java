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
 * The process of an agent that runs in a pod on this machine.
 *
 * @param folder the process's folder, such as {@code /proc/7}
 */
record AgentProcess(Path folder, String namespace, String pod) {
    private static final String NAMESPACE = "FUSEBOX_NAMESPACE=";
    private static final String POD = "FUSEBOX_POD_NAME=";

    /**
     * The {@code schedstat} totals of one thread.
     *
     * @param name cut off by the kernel after 15 characters
     * @param ranNanos the time on a CPU
     * @param waitedNanos the time runnable without running
     */
    record Usage(Path thread, String name, long ranNanos, long waitedNanos) {}

    /** Returns all running agents. */
    static List<AgentProcess> all(Path processes) {
        return numbered(processes).stream()
                .map(AgentProcess::in)
                .flatMap(Optional::stream)
                .toList();
    }

    /** Returns the threads with matching names; none if the process has exited. */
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

    /** Recognises an agent by two variables that the chart sets only for agents. Its parent has them too. */
    private static Optional<AgentProcess> in(Path process) {
        if (read(process.resolve("comm")).strip().equals("respawn")) {
            return Optional.empty();
        }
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

    /** Returns an empty string if the process or thread has exited. */
    private static String read(Path file) {
        try {
            return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
        } catch (IOException ended) {
            return "";
        }
    }
}
