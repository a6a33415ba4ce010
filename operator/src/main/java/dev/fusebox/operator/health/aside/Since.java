package dev.fusebox.operator.health.aside;

import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Measures how long a condition has held without a break. Not thread-safe; time is an argument. */
final class Since {
    private Optional<Long> sinceNanos = Optional.empty();

    void update(boolean holds, long nowNanos) {
        sinceNanos = holds ? Optional.of(sinceNanos.orElse(nowNanos)) : Optional.empty();
    }

    boolean hasLasted(long seconds, long nowNanos) {
        return sinceNanos
                .filter(since -> TimeUnit.NANOSECONDS.toSeconds(nowNanos - since) >= seconds)
                .isPresent();
    }
}
