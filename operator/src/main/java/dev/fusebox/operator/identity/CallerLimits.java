package dev.fusebox.operator.identity;

import dev.fusebox.operator.health.model.BoundedMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Limits the token reviews that each caller can cause: two concurrent requests, and one refused token per second with a
 * burst of {@value #MAX_REFUSED}. Valid tokens do not count towards the rate. Thread-safe.
 */
public final class CallerLimits {
    static final int MAX_REFUSED = 10;
    private static final int MAX_AT_ONCE = 2;
    private static final int MAX_CALLERS = 10_000;
    private static final long FORGIVEN_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier clock;
    private final Map<String, Caller> callers = new BoundedMap<>(MAX_CALLERS);

    private static final class Caller {
        int underWay;
        /** When the caller's last refused token stops counting. */
        long forgivenAtNanos;

        Caller(long nowNanos) {
            forgivenAtNanos = nowNanos;
        }
    }

    /**
     * Creates limits with no known callers.
     *
     * @param clock monotonic nanoseconds
     */
    public CallerLimits(LongSupplier clock) {
        this.clock = clock;
    }

    /**
     * Returns whether a token of this caller may be reviewed now; if so, {@link #end} must follow.
     *
     * @param address the caller's IP address
     */
    public synchronized boolean tryAcquire(String address) {
        long now = clock.getAsLong();
        Caller caller = callers.computeIfAbsent(address, unknown -> new Caller(now));
        if (caller.underWay >= MAX_AT_ONCE || caller.forgivenAtNanos - now > (MAX_REFUSED - 1) * FORGIVEN_NANOS) {
            return false;
        }
        caller.underWay++;
        return true;
    }

    /**
     * Records the end of a caller's request.
     *
     * @param refused whether the token was refused
     */
    public synchronized void end(String address, boolean refused) {
        Caller caller = callers.get(address);
        if (caller == null) {
            return;
        }
        long now = clock.getAsLong();
        caller.underWay--;
        if (refused) {
            caller.forgivenAtNanos = Math.max(now, caller.forgivenAtNanos) + FORGIVEN_NANOS;
        }
        if (caller.underWay == 0 && caller.forgivenAtNanos - now <= 0) {
            callers.remove(address);
        }
    }
}
