package dev.fusebox.operator.health.input;

import dev.fusebox.proto.v1.TimedStep;
import java.util.Optional;

/**
 * Validates the ages and training steps that the agents report, before they go into a group's status. A value that is
 * out of range is dropped, because the API server would otherwise refuse the whole status.
 */
public final class ReportedValues {
    private static final long MAX_AGE_MILLIS = 30 * 86_400_000L;
    /** The protocol keeps a training step below 2<sup>53</sup>. */
    private static final long MAX_STEP = (1L << 53) - 1;

    private ReportedValues() {}

    /**
     * Returns the monotonic time that lies {@code ageMillis} before {@code nanos}; empty if the age is out of range.
     */
    public static Optional<Long> before(long nanos, long ageMillis) {
        return ageMillis < 0 || ageMillis > MAX_AGE_MILLIS
                ? Optional.empty()
                : Optional.of(nanos - ageMillis * 1_000_000L);
    }

    /** Returns the number of the training step; empty if it is out of range. */
    public static Optional<Long> number(TimedStep step) {
        return Optional.of(step.getNumber()).filter(number -> number >= 0 && number <= MAX_STEP);
    }
}
