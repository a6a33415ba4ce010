package dev.fusebox.operator.hub;

/**
 * Spreads periodic work over the hub's ticks of 200 ms. A group is also evaluated on every input that concerns it, so
 * its periodic turn serves only its timers. Not thread-safe.
 */
final class TickSchedule {
    /** Ticks per round: a group at rest is evaluated every 5 s. */
    static final int TICKS = 25;

    static final int TICKS_PER_SECOND = 5;

    /** With more pods in groups, cases are judged once per second instead of on every tick. */
    static final int FEW_PODS = 256;

    static final long TICK_NANOS = 200_000_000L;

    private int tick;

    /** Returns the time between the starts of two ticks. Input gets as much time as the first took, up to 1 s. */
    static long intervalNanos(long tookNanos) {
        return Math.max(TICK_NANOS, tookNanos + Math.min(tookNanos, TICKS_PER_SECOND * TICK_NANOS));
    }

    void next() {
        tick = (tick + 1) % TICKS;
    }

    /** Returns whether the repair rules run on this tick. Breakers and storms need them once per second. */
    boolean judges(boolean anyCase, int pods) {
        return (anyCase && pods <= FEW_PODS) || tick % TICKS_PER_SECOND == 0;
    }

    /** Returns whether a group is evaluated on this tick. {@code periodTicks} must divide {@link #TICKS}. */
    boolean isTurnOf(String key, int periodTicks) {
        return Math.floorMod(key.hashCode(), periodTicks) == tick % periodTicks;
    }
}
