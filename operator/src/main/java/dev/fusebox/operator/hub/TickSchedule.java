package dev.fusebox.operator.hub;

/**
 * Spreads periodic work over the hub's ticks. A group at rest is also evaluated on every input that concerns it, so its
 * periodic turn is only a safety net. Not thread-safe.
 */
final class TickSchedule {
    /** Ticks of 200 ms per round: a group at rest is evaluated every 5 s. */
    static final int TICKS = 25;

    /** Without open cases there is nothing to decide, so breakers and storms are updated only once per second. */
    static final int TICKS_WITHOUT_CASES = 5;

    private int tick;

    void next() {
        tick = (tick + 1) % TICKS;
    }

    /** Returns whether the repair rules run on this tick. */
    boolean judges(boolean anyCase) {
        return anyCase || tick % TICKS_WITHOUT_CASES == 0;
    }

    /** Returns whether this group at rest is evaluated on this tick. */
    boolean isTurnOf(String key) {
        return Math.floorMod(key.hashCode(), TICKS) == tick;
    }
}
