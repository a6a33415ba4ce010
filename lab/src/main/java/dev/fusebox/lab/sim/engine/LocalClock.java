package dev.fusebox.lab.sim.engine;

/** A member's monotonic clock, with its own offset and rate relative to simulation time. Not thread-safe. */
public final class LocalClock {
    private double rate = 1;
    private long worldNanos;
    private long localNanos;

    /** Creates a clock that reads {@code startNanos} at simulation time 0. */
    public LocalClock(long startNanos) {
        this.localNanos = startNanos;
    }

    /** Changes the rate from now on; 1 means no drift. */
    public void runAt(double newRate, long nowNanos) {
        localNanos = local(nowNanos);
        worldNanos = nowNanos;
        rate = newRate;
    }

    /** Omits a span of simulation time in which the clock was not read. */
    public void omit(long fromNanos, long untilNanos) {
        localNanos -= local(untilNanos) - local(fromNanos);
    }

    /** Converts simulation time to local time. */
    public long local(long atNanos) {
        long passed = atNanos - worldNanos;
        return localNanos + (rate == 1 ? passed : (long) (passed * rate));
    }

    /** Returns the earliest simulation time at which the local time is reached. Preserves {@link Long#MAX_VALUE}. */
    public long world(long localTimeNanos) {
        if (localTimeNanos == Long.MAX_VALUE) {
            return Long.MAX_VALUE;
        }
        long passed = localTimeNanos - localNanos;
        if (rate == 1) {
            return worldNanos + passed;
        }
        long at = worldNanos + (long) (passed / rate);
        while (local(at) < localTimeNanos) {
            at++;
        }
        return at;
    }
}
