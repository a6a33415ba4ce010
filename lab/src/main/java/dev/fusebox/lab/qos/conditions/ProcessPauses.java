package dev.fusebox.lab.qos.conditions;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** Random pauses with exponentially distributed gaps and lengths; lengths are capped. Query in time order. */
final class ProcessPauses {
    private final RandomGenerator random;
    private final double meanGapNanos;
    private final double meanLengthNanos;
    private final double maxLengthNanos;
    private TimeSpan next;

    ProcessPauses(RandomGenerator random, double meanGapNanos, double meanLengthNanos, double maxLengthNanos) {
        this.random = random;
        this.meanGapNanos = meanGapNanos;
        this.meanLengthNanos = meanLengthNanos;
        this.maxLengthNanos = maxLengthNanos;
        this.next = after(0);
    }

    private TimeSpan after(long nanos) {
        long start = nanos + Math.round(meanGapNanos * ExperimentConditions.exponential(random));
        double length = Math.min(maxLengthNanos, meanLengthNanos * ExperimentConditions.exponential(random));
        return new TimeSpan(start, start + Math.round(length));
    }

    /** Returns whether a span covers that time. */
    boolean covers(long nanos) {
        return at(nanos).contains(nanos);
    }

    /** Returns the span that covers that time, or the next one. */
    private TimeSpan at(long nanos) {
        while (next.endNanos() <= nanos) {
            next = after(next.endNanos());
        }
        return next;
    }

    /** Returns all pauses that begin before the given time. */
    List<TimeSpan> upTo(long nanos) {
        List<TimeSpan> spans = new ArrayList<>();
        while (next.startNanos() < nanos) {
            spans.add(next);
            next = after(next.endNanos());
        }
        return spans;
    }

    /** Returns a schedule in which a tick during a pause is delayed to the end of the pause. */
    SendSchedule disturb(SendSchedule ticks) {
        return last -> {
            long due = ticks.next(last);
            TimeSpan pause = at(due);
            return pause.contains(due) ? pause.endNanos() : due;
        };
    }
}
