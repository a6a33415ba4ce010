package dev.fusebox.operator.health.model;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The current time, and whether this replica of the operator leads at that time. The code that makes the operator's
 * decisions reads no clock itself and gets this value with each call, so that a simulator can run it in virtual time.
 *
 * @param nanos monotonic time, for timeouts
 * @param wall wall-clock time, for timestamps
 * @param leading whether this replica may begin a repair, such as an eviction: it holds the leader's Lease, and its
 *     watches are up to date
 * @param leadingSinceNanos when it became the leader, from which the wait before its first repair counts. A gap in its
 *     leadership moves this time forward, so that the watches can catch up
 */
public record Moment(long nanos, Instant wall, boolean leading, long leadingSinceNanos) {
    /** Returns the whole seconds since that monotonic time. */
    public long secondsSince(long earlierNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos - earlierNanos);
    }
}
