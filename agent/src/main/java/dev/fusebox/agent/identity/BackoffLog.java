package dev.fusebox.agent.identity;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.logging.Logger;

/** Logs what the agent is waiting for: at once, then with backoff while the cause stays the same. Not thread-safe. */
final class BackoffLog {
    private static final Duration FIRST_PAUSE = Duration.ofMinutes(1);
    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private final Logger log;
    private Optional<Object> subject = Optional.empty();
    private Duration pause = FIRST_PAUSE;
    private Instant next = Instant.MIN;
    private volatile String current = "";

    BackoffLog(Logger log) {
        this.log = log;
    }

    /**
     * Logs the line if it is due.
     *
     * @param waitsFor identifies the cause; equal for the same cause, even if details of the line differ
     */
    void log(Object waitsFor, String line, Instant now) {
        if (!subject.equals(Optional.of(waitsFor))) {
            subject = Optional.of(waitsFor);
            current = line;
            pause = FIRST_PAUSE;
        } else if (now.isBefore(next)) {
            return;
        } else {
            pause = pause.compareTo(LONGEST_PAUSE) < 0 ? pause.multipliedBy(2) : pause;
        }
        next = now.plus(pause);
        log.warning(line);
    }

    /** Returns the first line about the current cause; empty if the agent does not wait. Thread-safe. */
    String current() {
        return current;
    }

    /** Resets the backoff when the wait is over. */
    void clear() {
        subject = Optional.empty();
        current = "";
    }
}
