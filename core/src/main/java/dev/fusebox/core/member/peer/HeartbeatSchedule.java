package dev.fusebox.core.member.peer;

import dev.fusebox.core.time.Nanos;
import java.util.random.RandomGenerator;

/**
 * Schedules one send per interval, a little early if the loop is running anyway: wake-ups cost much more than messages.
 * An early send shifts the phase, so that all sends of a member share one wake-up, and members that hear each other
 * synchronise (Mirollo, Strogatz: Synchronization of pulse-coupled biological oscillators, 1990). Missed sends are not
 * made up. Not thread-safe.
 */
public final class HeartbeatSchedule {
    private static final int JITTER_PERCENT = 5;

    /** A send may be early by the interval divided by this value. */
    private static final int EARLY_DIVISOR = 4;

    private long dueNanos = Nanos.NEVER;

    /** Sets the time of the first send. {@link Nanos#NEVER} stops the schedule. */
    public void start(long firstNanos) {
        dueNanos = firstNanos;
    }

    /** Returns whether a send is due, and if so schedules the next one. */
    public boolean due(long intervalNanos, RandomGenerator random, long nowNanos) {
        if (nowNanos < dueNanos - intervalNanos / EARLY_DIVISOR) {
            return false;
        }
        long jitter = jitterNanos(intervalNanos);
        dueNanos = nowNanos + intervalNanos - jitter + random.nextLong(2 * jitter + 1);
        return true;
    }

    /** Returns whether the next send is further away than the given interval allows, or is not scheduled. */
    boolean exceeds(long intervalNanos, long nowNanos) {
        return dueNanos > nowNanos + intervalNanos + jitterNanos(intervalNanos);
    }

    /** Returns the time of the next send, or {@link Nanos#NEVER}. */
    public long nextNanos() {
        return dueNanos;
    }

    private static long jitterNanos(long intervalNanos) {
        return intervalNanos * JITTER_PERCENT / 100;
    }
}
