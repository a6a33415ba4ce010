package dev.fusebox.harness.cluster;

import java.time.Instant;

/**
 * Converts wall-clock times of other hosts to this process's monotonic clock. The error is the skew between the hosts.
 *
 * @param aheadNanos the wall-clock time minus the monotonic time
 */
public record HostClock(long aheadNanos) {
    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    public static HostClock now() {
        return new HostClock(nanos(Instant.now()) - System.nanoTime());
    }

    /** Converts a time in nanoseconds since 1970. */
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
