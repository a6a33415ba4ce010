package dev.fusebox.client;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/** A clock that advances only during a sleep, and records each sleep. */
final class VirtualTime implements Reconnecting.Time {
    final List<Long> pausesMillis = new ArrayList<>();
    private long nowNanos;

    @Override
    public long nanos() {
        return nowNanos;
    }

    @Override
    public void sleep(long millis) {
        pausesMillis.add(millis);
        nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** Returns a generator that always draws the largest allowed number. */
    static RandomGenerator longest() {
        return new RandomGenerator() {
            @Override
            public long nextLong() {
                return Long.MAX_VALUE;
            }

            @Override
            public long nextLong(long bound) {
                return bound - 1;
            }
        };
    }
}
