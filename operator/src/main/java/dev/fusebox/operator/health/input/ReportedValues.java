package dev.fusebox.operator.health.input;

import dev.fusebox.proto.v1.TimedStep;
import java.util.Optional;

/** Reads the ages and steps that agents report. One out of range is dropped: the API server would refuse the status. */
public final class ReportedValues {
    private static final long MAX_AGE_MILLIS = 30 * 86_400_000L;
    private static final long MAX_STEP = (1L << 53) - 1;

    private ReportedValues() {}

    /** Returns the monotonic time that lies this long before another. */
    public static Optional<Long> before(long nanos, long ageMillis) {
        return ageMillis < 0 || ageMillis > MAX_AGE_MILLIS
                ? Optional.empty()
                : Optional.of(nanos - ageMillis * 1_000_000L);
    }

    public static Optional<Long> number(TimedStep step) {
        return Optional.of(step.getNumber()).filter(number -> number >= 0 && number <= MAX_STEP);
    }
}
