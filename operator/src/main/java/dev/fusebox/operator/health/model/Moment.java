package dev.fusebox.operator.health.model;

import java.time.Instant;
import java.util.concurrent.TimeUnit;

/**
 * The current time, and whether this replica of the operator leads at that time. The hub, which makes all the
 * operator's decisions, reads no clock itself and gets this value with each call, so that a simulator can run it in
 * virtual time.
 *
 * @param nanos monotonic time, for timeouts
 * @param wall wall-clock time, for timestamps
 * @param leading whether this replica may begin an action: it holds the leader's Lease, and its watches are up to date
 * @param leadingSinceNanos when it became the leader, or a later time after a gap in its leadership
 */
public record Moment(long nanos, Instant wall, boolean leading, long leadingSinceNanos) {
    /** Returns the whole seconds since that monotonic time. */
    public long secondsSince(long earlierNanos) {
        return TimeUnit.NANOSECONDS.toSeconds(nanos - earlierNanos);
    }
}
