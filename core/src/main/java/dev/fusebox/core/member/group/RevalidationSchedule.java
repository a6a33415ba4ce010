package dev.fusebox.core.member.group;

import dev.fusebox.core.time.EarliestDeadline;
import dev.fusebox.core.time.Nanos;

/** Times the requests of a revalidation and the wait for their answers. */
final class RevalidationSchedule {
    private static final long PERIOD_NANOS = Nanos.ofMillis(100);

    /** How long to wait for peers that do not answer. */
    private static final long REPLY_TIMEOUT_NANOS = 5 * PERIOD_NANOS;

    private long sinceNanos;
    private long askNanos;

    /** Starts or restarts the schedule. */
    void start(long nowNanos) {
        sinceNanos = nowNanos;
        askNanos = nowNanos;
    }

    /** Returns whether a request is due, and if so schedules the next one. */
    boolean due(long nowNanos, EarliestDeadline next) {
        boolean due = nowNanos >= askNanos;
        if (due) {
            askNanos = nowNanos + PERIOD_NANOS;
        }
        next.at(askNanos);
        return due;
    }

    /** Returns whether the wait for answers has timed out. */
    boolean timedOut(long nowNanos) {
        return nowNanos - sinceNanos >= REPLY_TIMEOUT_NANOS;
    }
}
