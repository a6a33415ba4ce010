package dev.fusebox.operator.repair;

import java.util.concurrent.TimeUnit;

/**
 * The exponential back-off between attempts at one piece of repair work, such as an eviction that a PodDisruptionBudget
 * keeps refusing. The first attempt is due at once. The delay after it is 1 s, and doubles up to 16 s. Each delay is
 * shortened by a jitter of up to a quarter, which is derived from the time instead of a random number. Not thread-safe;
 * times are monotonic.
 */
final class Retry {
    private static final int MAX_DOUBLINGS = 4;
    private int attempts;
    private long notBeforeNanos;

    boolean isDue(long nowNanos) {
        return attempts == 0 || nowNanos - notBeforeNanos >= 0;
    }

    void attempted(long nowNanos) {
        long delayNanos = TimeUnit.SECONDS.toNanos(1L << Math.min(MAX_DOUBLINGS, attempts++));
        notBeforeNanos = nowNanos + delayNanos - Math.floorMod(nowNanos, delayNanos / 4);
    }
}
