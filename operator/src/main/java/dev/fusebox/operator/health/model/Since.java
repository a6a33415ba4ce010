package dev.fusebox.operator.health.model;

import java.time.Duration;
import java.util.Optional;

/**
 * A stopwatch for how long something has been true without a break, for rules such as "report pods that have been
 * unschedulable for five minutes". Times are monotonic. Not thread-safe; time is an argument.
 */
public final class Since {
    private Optional<Long> sinceNanos = Optional.empty();

    /** Records whether the condition holds now. The first true starts the stopwatch, and any false resets it. */
    public void update(boolean holds, long nowNanos) {
        sinceNanos = holds ? Optional.of(sinceNanos.orElse(nowNanos)) : Optional.empty();
    }

    /** Returns whether the condition holds, and has for at least that many seconds. */
    public boolean hasLasted(long seconds, long nowNanos) {
        return sinceNanos.isPresent() && length(nowNanos).toSeconds() >= seconds;
    }

    /** Returns how long the condition has held; zero while it does not. */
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
