package dev.fusebox.operator.health.model;

import java.time.Duration;
import java.util.Optional;

/** Measures how long a condition has held without a break. Not thread-safe; time is an argument. */
public final class Since {
    private Optional<Long> sinceNanos = Optional.empty();

    public void update(boolean holds, long nowNanos) {
        sinceNanos = holds ? Optional.of(sinceNanos.orElse(nowNanos)) : Optional.empty();
    }

    public boolean hasLasted(long seconds, long nowNanos) {
        return sinceNanos.isPresent() && length(nowNanos).toSeconds() >= seconds;
    }

    /** Returns zero while the condition does not hold. */
    public Duration length(long nowNanos) {
        return Duration.ofNanos(nowNanos - sinceNanos.orElse(nowNanos));
    }

    /** Returns when the condition began to hold; empty while it does not. */
    public Optional<Long> startNanos() {
        return sinceNanos;
    }

    /** Counts from now, as if the condition had just begun to hold. */
    public void restart(long nowNanos) {
        sinceNanos = Optional.of(nowNanos);
    }
}
