package dev.fusebox.lab.qos.conditions;

/**
 * A half-open time interval.
 *
 * @param startNanos included
 * @param endNanos not included
 */
public record TimeSpan(long startNanos, long endNanos) {
    /** Returns whether the time lies in this span. */
    public boolean contains(long nanos) {
        return nanos >= startNanos && nanos < endNanos;
    }

    /** Returns the length of the overlap with the given period. */
    public long within(long fromNanos, long toNanos) {
        return Math.max(0, Math.min(endNanos, toNanos) - Math.max(startNanos, fromNanos));
    }
}
