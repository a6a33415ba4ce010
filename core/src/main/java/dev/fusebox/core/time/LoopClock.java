package dev.fusebox.core.time;

/**
 * A member's own time, which passes only while the member could listen. Where its loop runs later than it asked for, the process waited
 * for a processor, was frozen, or was busy with itself, and what others said meanwhile waits in its sockets: that is no silence of theirs.
 * All that the member measures (silence, rounds, dwells) it measures in this time. Not thread-safe.
 */
public final class LoopClock {
    /** Timers are never exact: what is later than this was no listening. */
    static final long SLACK_NANOS = Nanos.ofMillis(5);

    /** A wake-up that is later than this is a sign of strain. */
    private static final long LATE_NANOS = Nanos.ofMillis(100);

    /** Each sign of strain is forgotten after so long. */
    private static final long FORGET_NANOS = Nanos.ofMillis(500);

    private static final int MAX_LAG_SCORE = 8;

    private long dueClockNanos = Nanos.NEVER;
    private long lostNanos;
    private long nowNanos;
    private long laggingUntilNanos;

    /** A member that starts at that time of its process's monotonic clock. */
    public LoopClock(long clockNanos) {
        this.nowNanos = clockNanos;
        this.laggingUntilNanos = clockNanos;
    }

    /**
     * The loop runs.
     *
     * @return for how long it did not, though it was to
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

    /** The loop asks to run again then, in own time. */
    public void expect(long ownNanos) {
        dueClockNanos = onClock(ownNanos);
    }

    /** The own time of the last wake-up. */
    public long nowNanos() {
        return nowNanos;
    }

    /** The own time at that time of the clock. */
    public long at(long clockNanos) {
        return Math.max(nowNanos, clockNanos - lostNanos);
    }

    /** The time of the clock at which that own time comes, if nothing else is lost until then. */
    public long onClock(long ownNanos) {
        return ownNanos == Nanos.NEVER ? Nanos.NEVER : ownNanos + lostNanos;
    }

    /** How starved this process is: 0 (well) to 8 (it came late again and again just now). */
    public int lagScore() {
        long left = laggingUntilNanos - nowNanos;
        return left <= 0 ? 0 : (int) ((left + FORGET_NANOS - 1) / FORGET_NANOS);
    }
}
