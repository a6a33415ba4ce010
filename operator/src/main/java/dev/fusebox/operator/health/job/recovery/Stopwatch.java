package dev.fusebox.operator.health.job.recovery;

import java.time.Duration;
import java.util.Optional;

/**
 * Measures for how long a condition has held without a break. Each change returns a new value.
 *
 * @param startNanos the monotonic time at which the condition began to hold; empty while it does not
 */
record Stopwatch(Optional<Long> startNanos) {
    static final Stopwatch STOPPED = new Stopwatch(Optional.empty());

    Stopwatch runningIf(boolean holds, long nowNanos) {
        return holds ? new Stopwatch(Optional.of(startNanos.orElse(nowNanos))) : STOPPED;
    }

    boolean isRunning() {
        return startNanos.isPresent();
    }

    /** Returns zero while the condition does not hold. */
    Duration elapsed(long nowNanos) {
        return Duration.ofNanos(nowNanos - startNanos.orElse(nowNanos));
    }

    boolean hasReached(long seconds, long nowNanos) {
        return isRunning() && elapsed(nowNanos).toSeconds() >= seconds;
    }
}
