package dev.fusebox.operator.health.aside;

import dev.fusebox.operator.health.incident.ProgramFailure;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Compares the program's failure in the current epoch with the earlier ones. Not thread-safe; time is an argument. */
final class FailureStreak {
    /** A program without steps that has run this long has probably saved some work. */
    private static final long LONG_RUN_NANOS = TimeUnit.HOURS.toNanos(1);

    /** Two runs take about the same time if they differ by at most this, or by a fifth. */
    private static final long JITTER_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Run(Optional<ProgramFailure> failure, long nanos) {}

    /** By pod UID: the number of epochs in which its container has run. */
    private Map<String, Integer> starts = Map.of();

    /** Empty for an epoch that another leader began. */
    private Optional<Long> beganNanos = Optional.empty();

    private Run current = new Run(Optional.empty(), 0);
    private Run previous = current;

    /** Lost pods and drains leave these two as they are, unless the program had got further by then. */
    private Run lastFailed = current;

    private int earlierFailures;

    /** Takes the members of the new epoch, each with whether its supervisor has run a command before. */
    void epochBegins(Map<String, Boolean> members, long nowNanos) {
        earlierFailures = current.failure().isEmpty() && outlastsLastFailure() ? 0 : length();
        lastFailed = current.failure().isPresent() ? current : lastFailed;
        previous = current;
        current = new Run(Optional.empty(), 0);
        beganNanos = Optional.of(nowNanos);
        Map<String, Integer> before = starts;
        starts = new HashMap<>();
        members.forEach((uid, ran) -> starts.put(uid, ran ? before.getOrDefault(uid, 2) + 1 : 1));
    }

    /** The commands start only when the epoch has formed. */
    void stillForms(long nowNanos) {
        beganNanos = beganNanos.map(began -> nowNanos);
    }

    /** Records how the current epoch has run until its burn, or until now. */
    void update(Optional<ProgramFailure> failure, long untilNanos) {
        current = new Run(failure, beganNanos.map(began -> untilNanos - began).orElse(LONG_RUN_NANOS));
    }

    /** Returns the number of failures in a row that got no further. */
    int length() {
        if (current.failure().isEmpty()) {
            return earlierFailures;
        }
        return lastFailed
                        .failure()
                        .filter(before -> gotNoFurther(before, current.failure().orElseThrow()))
                        .isPresent()
                ? earlierFailures + 1
                : 1;
    }

    private boolean gotNoFurther(ProgramFailure before, ProgramFailure now) {
        if (before.step().isPresent() || now.step().isPresent()) {
            return before.step().equals(now.step());
        }
        return now.hasSameErrorAs(before)
                && current.nanos() < LONG_RUN_NANOS
                && Math.abs(current.nanos() - lastFailed.nanos()) <= toleranceNanos();
    }

    /** Returns whether the current epoch has clearly outlasted the last one that failed. */
    boolean outlastsLastFailure() {
        return current.nanos() > lastFailed.nanos() + toleranceNanos();
    }

    private long toleranceNanos() {
        return Math.max(JITTER_NANOS, lastFailed.nanos() / 5);
    }

    /** Returns whether the pod's first restart in place has failed sooner than its first run, and with another error. */
    boolean firstRestartFailed(String uid, ProgramFailure now) {
        // A program that has made a step has got through its set-up, and no leftover kills a process.
        return starts.getOrDefault(uid, 0) == 2
                && now.step().isEmpty()
                && !now.killed()
                && current.nanos() < Math.min(previous.nanos(), LONG_RUN_NANOS)
                && previous.failure().filter(now::hasSameErrorAs).isEmpty();
    }
}
