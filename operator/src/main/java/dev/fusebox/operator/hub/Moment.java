package dev.fusebox.operator.hub;

import java.time.Instant;

/**
 * The time of a call to the {@link Hub}, and this replica's leadership at that time.
 *
 * @param nanos monotonic
 * @param leading whether this replica holds the leader's Lease
 * @param leadingSinceNanos since when it has held the Lease without interruption
 */
public record Moment(long nanos, Instant wall, boolean leading, long leadingSinceNanos) {}
