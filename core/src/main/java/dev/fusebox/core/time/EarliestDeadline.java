package dev.fusebox.core.time;

/** Collects requested wake-up times and keeps the earliest. Not thread-safe. */
public final class EarliestDeadline {
    private long nanos = Nanos.NEVER;

    /** Requests a wake-up at the given time. */
    public void at(long wantedNanos) {
        nanos = Math.min(nanos, wantedNanos);
    }

    /** Returns the earliest requested time; {@link Nanos#NEVER} if there is none. */
    public long nanos() {
        return nanos;
    }
}
