package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.ladder.HandOver;
import dev.fusebox.operator.health.model.Since;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/** Measures for how long a job's commands have waited for an epoch that nothing brings closer. Not thread-safe. */
final class WaitClock {
    private final Since starting = new Since();
    private Set<String> startingPods = Set.of();
    private Optional<Long> runsSinceNanos = Optional.empty();
    private Duration waited;
    private Set<String> knownPods = Set.of();

    WaitClock(int storedMinutes) {
        waited = Duration.ofMinutes(storedMinutes);
    }

    /** Begins the wait anew if none of the group's pods is left: new pods for all are what a hand-over would bring. */
    void follow(Set<String> pods) {
        if (!knownPods.isEmpty() && Collections.disjoint(knownPods, pods)) {
            waited = Duration.ZERO;
            runsSinceNanos = Optional.empty();
        }
        knownPods = pods;
    }

    /**
     * Returns the seconds that count now. A start is taken to progress until it has outlasted the longest wait.
     *
     * @param runs false while the clock stands for another reason
     * @param pods the UIDs of the pods that are starting on live nodes
     */
    long update(boolean runs, Set<String> pods, long nowNanos) {
        waited = waited.plusNanos(nowNanos - runsSinceNanos.orElse(nowNanos));
        runsSinceNanos = runs && pods.isEmpty() ? Optional.of(nowNanos) : Optional.empty();
        starting.update(runs && !pods.isEmpty() && pods.equals(startingPods), nowNanos);
        startingPods = pods;
        if (runsSinceNanos.isPresent()) {
            return waited.toSeconds();
        }
        return starting.hasLasted(HandOver.LONGEST_WAIT_SECONDS, nowNanos)
                ? starting.length(nowNanos).toSeconds()
                : 0;
    }

    int minutes() {
        return (int) waited.toMinutes();
    }
}
