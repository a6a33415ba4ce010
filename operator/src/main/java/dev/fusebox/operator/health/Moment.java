package dev.fusebox.operator.health;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The time of a call to the hub, and this replica's leadership at that time.
 *
 * @param nanos monotonic
 * @param leading whether this replica may begin a job: it holds the leader's Lease, and its watches are up to date
 * @param leadingSinceNanos since when it has held the Lease without interruption
 */
public record Moment(long nanos, Instant wall, boolean leading, long leadingSinceNanos) {
    /** Returns the whole seconds since that monotonic time. */
    public long secondsSince(long earlierNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos - earlierNanos);
    }
}
