package dev.fusebox.core.member.group;

import dev.fusebox.core.time.Deadline;
import dev.fusebox.core.time.Nanos;

/** When peers are asked whether an epoch still holds, and for how long one that says nothing is waited for. */
final class RevalidationSchedule {
    private static final long PERIOD_NANOS = Nanos.ofMillis(100);

    /** A peer that let so much time pass without a word is not waited for any longer. */
    private static final long REPLY_TIMEOUT_NANOS = 5 * PERIOD_NANOS;

    private long sinceNanos;
    private long askNanos;

    /** The doubt begins, or begins anew. */
    void start(long nowNanos) {
        sinceNanos = nowNanos;
        askNanos = nowNanos;
    }

    /** Whether the peers are to be asked now. */
    boolean due(long nowNanos, Deadline next) {
        boolean due = nowNanos >= askNanos;
        if (due) {
            askNanos = nowNanos + PERIOD_NANOS;
        }
        next.at(askNanos);
        return due;
    }

    /** Whether who has said nothing yet is waited for no longer. */
    boolean timedOut(long nowNanos) {
        return nowNanos - sinceNanos >= REPLY_TIMEOUT_NANOS;
    }
}
