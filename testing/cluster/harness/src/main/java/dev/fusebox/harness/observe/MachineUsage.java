package dev.fusebox.harness.observe;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * What this machine's processors have done so far.
 *
 * @param busyNanos all of it
 * @param nodesNanos in the embedded cluster's nodes and their pods
 * @param atNanos monotonic time of this reading
 */
public record MachineUsage(long busyNanos, long nodesNanos, long atNanos) {
    private static final Path STAT = Path.of("/proc/stat");
    private static final Path OF_NODES_V1 = Path.of("/sys/fs/cgroup/cpuacct/fusebox/cpuacct.usage");
    private static final Path OF_NODES_V2 = Path.of("/sys/fs/cgroup/fusebox/cpu.stat");
    /** Of user and system time in {@link #STAT}; the kernel's interface to programs has 100 a second. */
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    /** In the line {@code cpu}: user, nice, system, interrupts. What guests used stands in user time too. */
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

    /** How many processors did something else since then, on average: the control plane, and whatever else runs here. */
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
