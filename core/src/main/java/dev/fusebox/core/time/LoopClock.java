package dev.fusebox.core.time;

/**
 * A member's loop time: the monotonic clock minus the stalls of the event loop. If the loop wakes up late, the process
 * was starved of CPU, frozen or busy, and messages from peers are waiting in its sockets. That delay must not count as
 * silence of the peers, so the member measures silence, probe rounds and suspicion timeouts in loop time. Not
 * thread-safe.
 */
public final class LoopClock {
    /** Tolerance for inexact timers. A later wake-up counts as a stall. */
    static final long SLACK_NANOS = Nanos.ofMillis(5);

    /** A stall of at least this length raises the lag score by one. */
    private static final long LATE_NANOS = Nanos.ofMillis(100);

    /** The lag score falls by one after this long. */
    private static final long FORGET_NANOS = Nanos.ofMillis(500);

    private static final int MAX_LAG_SCORE = 8;

    private long dueClockNanos = Nanos.NEVER;
    private long lostNanos;
    private long nowNanos;
    private long laggingUntilNanos;

    /** Creates a loop clock that starts at the given time of the monotonic clock. */
    public LoopClock(long clockNanos) {
        this.nowNanos = clockNanos;
        this.laggingUntilNanos = clockNanos;
    }

    /**
     * Records a wake-up of the loop.
     *
     * @return the length of the stall; 0 if the wake-up was on time
     */
    public long wake(long clockNanos) {
        long late = dueClockNanos == Nanos.NEVER ? 0 : clockNanos - dueClockNanos;
        dueClockNanos = Nanos.NEVER;
        long stallNanos = late > SLACK_NANOS ? late : 0;
        lostNanos += stallNanos;
        nowNanos = at(clockNanos);
        if (stallNanos >= LATE_NANOS) {
            long worst = nowNanos + MAX_LAG_SCORE * FORGET_NANOS;
            laggingUntilNanos = Math.min(worst, Math.max(laggingUntilNanos, nowNanos) + FORGET_NANOS);
        }
        return stallNanos;
    }

    /** Sets the loop time at which the next wake-up is due. */
    public void expect(long ownNanos) {
        dueClockNanos = onClock(ownNanos);
    }

    /** Returns the loop time of the last wake-up. */
    public long nowNanos() {
        return nowNanos;
    }

    /** Converts clock time to loop time. */
    public long at(long clockNanos) {
        return Math.max(nowNanos, clockNanos - lostNanos);
    }

    /** Converts loop time to clock time, assuming no further stall. */
    public long onClock(long ownNanos) {
        return ownNanos == Nanos.NEVER ? Nanos.NEVER : ownNanos + lostNanos;
    }

    /** Returns how starved of CPU this process is, from 0 (healthy) to 8 (many recent stalls). */
    public int lagScore() {
        long left = laggingUntilNanos - nowNanos;
        return left <= 0 ? 0 : (int) ((left + FORGET_NANOS - 1) / FORGET_NANOS);
    }
}
