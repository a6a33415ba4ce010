package dev.fusebox.operator.health.model;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The time of a call to the hub, and this replica's leadership at that time.
 *
 * @param nanos monotonic
 * @param leading whether this replica may begin a job: it holds the leader's Lease, and its watches are up to date
 * @param leadingSinceNanos the start of its term, or a later time after a gap in its leadership
 */
public record Moment(long nanos, Instant wall, boolean leading, long leadingSinceNanos) {
    /** Returns the whole seconds since that monotonic time. */
    public long secondsSince(long earlierNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos - earlierNanos);
    }
}
