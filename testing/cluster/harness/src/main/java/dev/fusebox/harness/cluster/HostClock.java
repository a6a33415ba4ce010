package dev.fusebox.harness.cluster;

import java.time.Instant;

/**
 * Brings times of other hosts to this program's monotonic clock. They are as far off as the hosts' clocks are from each other.
 *
 * @param aheadNanos by how much the time of day is ahead of the monotonic clock
 */
public record HostClock(long aheadNanos) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    public static HostClock now() {
        return new HostClock(nanos(Instant.now()) - System.nanoTime());
    }

    /** Of a time in nanoseconds since 1970. */
    public long monotonic(long sinceEpochNanos) {
        return sinceEpochNanos - aheadNanos;
    }

    public long monotonic(Instant time) {
        return monotonic(nanos(time));
    }

    private static long nanos(Instant time) {
        return time.getEpochSecond() * NANOS_PER_SECOND + time.getNano();
    }
}
