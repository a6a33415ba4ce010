package dev.fusebox.harness.observe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * The CPU time that this machine has used so far.
 *
 * @param busyNanos the total
 * @param nodesNanos the part of the embedded cluster's nodes and their pods
 * @param atNanos the monotonic time of this reading
 */
public record MachineUsage(long busyNanos, long nodesNanos, long atNanos) {
    private static final Path STAT = Path.of("/proc/stat");
    private static final Path OF_NODES_V1 = Path.of("/sys/fs/cgroup/cpuacct/fusebox/cpuacct.usage");
    private static final Path OF_NODES_V2 = Path.of("/sys/fs/cgroup/fusebox/cpu.stat");
    /** The unit of {@link #STAT}: the kernel reports 100 ticks per second. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** The columns of the line {@code cpu} for user, nice, system and interrupts. Guest time is part of user time. */
    private static final int[] BUSY_COLUMNS = {1, 2, 3, 6, 7};

    public static MachineUsage now() {
        try {
            String[] ticks =
                    Files.readString(STAT).lines().findFirst().orElseThrow().split(" +");
            long busy = Arrays.stream(BUSY_COLUMNS)
                    .mapToLong(column -> Long.parseLong(ticks[column]))
                    .sum();
            return new MachineUsage(busy * TICK_NANOS, nodes(), System.nanoTime());
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    /** Returns the mean number of cores used outside the nodes since then, by the control plane and other work. */
    public double othersSince(MachineUsage earlier) {
        return (double) (busyNanos - earlier.busyNanos - (nodesNanos - earlier.nodesNanos))
                / (atNanos - earlier.atNanos);
    }

    private static long nodes() throws IOException {
        if (Files.exists(OF_NODES_V1)) {
            return Long.parseLong(Files.readString(OF_NODES_V1).strip());
        }
        String[] words = Files.readString(OF_NODES_V2).split("\\s+");
        int usage = IntStream.range(0, words.length)
                .filter(i -> words[i].equals("usage_usec"))
                .findFirst()
                .orElseThrow();
        return TimeUnit.MICROSECONDS.toNanos(Long.parseLong(words[usage + 1]));
    }
}
