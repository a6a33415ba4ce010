package dev.fusebox.load.cluster;

import dev.fusebox.harness.command.CommandFailure;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;

/** Reads a process's resource usage from {@code /proc}. */
final class Proc {
    /** The kernel reports 100 ticks per second. */
    private static final long NANOS_PER_TICK = 10_000_000;

    private static final int UTIME_AFTER_NAME = 11;

    private Proc() {}

    /** Processor time so far, user and system. */
    static long cpuNanos(long pid) {
        String stat = read(Path.of("/proc/" + pid + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
        return NANOS_PER_TICK
                * (Long.parseLong(fields[UTIME_AFTER_NAME]) + Long.parseLong(fields[UTIME_AFTER_NAME + 1]));
    }

    /** Processor time so far of the process's thread with that name. */
    static long threadCpuNanos(long pid, String name) {
        try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
            Path thread = threads.filter(task -> isNamed(task, name))
                    // Until a thread has named itself, it has the name of the one that started it.
                    .min(Comparator.comparingLong(
                            task -> Long.parseLong(task.getFileName().toString())))
                    .orElseThrow(() -> new CommandFailure("process " + pid + " has no thread " + name));
            return Long.parseLong(read(thread.resolve("schedstat")).split(" ", -1)[0]);
        } catch (IOException gone) {
            throw new UncheckedIOException("the process has ended", gone);
        }
    }

    private static boolean isNamed(Path thread, String name) {
        try {
            return Files.readString(thread.resolve("comm")).strip().equals(name);
        } catch (IOException ended) {
            return false;
        }
    }

    /** Memory that is resident. */
    static long residentBytes(long pid) {
        return read(Path.of("/proc/" + pid + "/status"))
                .lines()
                .filter(line -> line.startsWith("VmRSS:"))
                .mapToLong(line -> 1024 * Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException gone) {
            throw new UncheckedIOException("the process has ended", gone);
        }
    }
}
