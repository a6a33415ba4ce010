package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.RemediationPolicy;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * Says for how long Fusebox restarts a job that keeps failing without progress. An outage of storage and a bug look
 * alike, so a job that has worked is restarted with growing pauses until one limit of time has passed. A job that never
 * got going gets only a few tries in its containers. Its controller then restarts it, until the same limit.
 *
 * @param stretch the runs since the job's last progress
 * @param limitSeconds the group's {@code maxSecondsWithoutProgress}
 */
record Patience(Attempts attempts, Stretch stretch, int limitSeconds) {
    private static final long FIRST_PAUSE_SECONDS = 25;

    /** With its jitter, the longest pause ends within five minutes after an outage. */
    private static final int MAX_DOUBLINGS = 3;

    static Patience of(Attempts attempts, RemediationPolicy policy) {
        return new Patience(attempts, Stretch.of(attempts), policy.maxSecondsWithoutProgress());
    }

    /** Returns whether the job keeps failing, and Fusebox waits for its cause to pass. */
    boolean waits() {
        return stretch.keepsFailing() && attempts.hasWorked() && stretch.seconds() < limitSeconds;
    }

    /** Returns whether the job keeps failing, and its time or its tries are used up. */
    boolean isOver() {
        return (stretch.keepsFailing() && stretch.seconds() >= limitSeconds)
                || (!attempts.hasWorked() && hasHadItsTries());
    }

    /** Different errors may be different faults, so they get twice as many tries, unless steps show no progress. */
    private boolean hasHadItsTries() {
        List<Attempt> failures = stretch.failures();
        long alike = failures.stream()
                .filter(one -> one.hasSameErrorAs(failures.getLast()))
                .count();
        return Math.max(alike, attempts.streak()) >= Stretch.FAILURE_LIMIT
                || failures.size() >= 2 * Stretch.FAILURE_LIMIT;
    }

    /**
     * Returns whether the job's time is used up, and it has had its try in new pods, because Fusebox's patience was
     * already over at an earlier hand-over or killed container.
     */
    boolean wasOver() {
        List<Attempts.Entry> runs = stretch.runs();
        return isOver()
                && stretch.seconds() >= limitSeconds
                && IntStream.range(1, runs.size())
                        .filter(index -> leftJobToController(runs.get(index - 1)))
                        .mapToObj(index -> attempts.before(runs.get(index).attempt()))
                        .anyMatch(earlier -> new Patience(earlier, Stretch.of(earlier), limitSeconds).isOver());
    }

    private static boolean leftJobToController(Attempts.Entry run) {
        return run.ledTo(Rung.HAND_OVER) || run.attempt().failure().fingerprint() == Attempt.Failure.KILLED_CONTAINER;
    }

    /**
     * Returns when the next run may begin, while Fusebox {@linkplain #waits waits}. The time that the last run took is
     * part of the pause. A jitter of a fifth keeps the jobs of one outage from starting together.
     */
    Instant pauseEnd() {
        Attempt last = stretch.runs().getLast().attempt();
        long seconds = FIRST_PAUSE_SECONDS
                << Math.min(MAX_DOUBLINGS, stretch.failures().size() - Stretch.FAILURE_LIMIT);
        int percent = 80 + Math.floorMod(Objects.hash(attempts.owners(), last.at()), 41);
        return last.at().plusSeconds(seconds * percent / 100 - last.run().seconds());
    }

    /** Returns the sentence for a job that is handed over. */
    String why() {
        return attempts.hasWorked() || stretch.seconds() >= limitSeconds
                ? "The program has kept failing for " + Spans.text(stretch.seconds()) + " without progress."
                : "The program has failed " + stretch.failures().size() + " times in a row without getting further.";
    }
}
