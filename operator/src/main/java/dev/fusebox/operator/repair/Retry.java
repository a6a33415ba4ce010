package dev.fusebox.operator.repair;

import java.util.concurrent.TimeUnit;

/** Spaces the attempts at one job: 1 s at first, doubling to 16 s, less a jitter of up to a quarter. */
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
