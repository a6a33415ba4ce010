package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A job's runs since it last made progress. From them, the rules for recovery tell a bad node from a bad program, and
 * decide for how long they go on restarting. A step is a training step that the program reports.
 *
 * @param runs oldest first. The first is the last run that has made progress, if any has
 */
record Stretch(List<Attempts.Entry> runs) {
    /** This many failures leave room for a restart and two moves to other nodes. */
    static final int FAILURE_LIMIT = 5;

    /** One GPU fault reads like the next, so the same error on two nodes may still come from the nodes. */
    static final int NODES_FOR_PROGRAM = 3;

    /** A run that is no longer than this may have ended before the program's first checkpoint. */
    private static final long SHORT_RUN_SECONDS = 900;

    /** A program without steps that runs this long is taken to have saved work, however it ends. */
    private static final long LONG_RUN_SECONDS = 5_400;

    /** The time between two runs counts up to this. A longer wait is for a node or a person, and tests nothing. */
    private static final long LONGEST_GAP_SECONDS = 660;

    static Stretch of(Attempts attempts) {
        List<Attempts.Entry> all = attempts.runs().toList().reversed();
        int start = attempts.keepsAnOldRun() ? 1 : 0;
        for (int index = start + 1; index < all.size(); index++) {
            if (showsProgress(all.get(index).attempt(), all.subList(start, index), attempts)) {
                start = index;
            }
        }
        return new Stretch(all.subList(start, all.size()));
    }

    /**
     * Returns whether a run has probably added to the job's saved work, which asks more than to have
     * {@linkplain Attempts#gotFurther got further}. A short run that reaches a new highest step may only have lasted
     * longer from the same checkpoint. When an earlier run lasted as long, it must have begun at a later checkpoint.
     * Without steps, a run must be long, or at least end in another way than the last.
     */
    private static boolean showsProgress(Attempt attempt, List<Attempts.Entry> earlier, Attempts attempts) {
        long seconds = attempt.run().seconds();
        boolean likely = hasStep(attempt)
                ? seconds > SHORT_RUN_SECONDS
                        || earlier.stream()
                                .map(Attempts.Entry::attempt)
                                .filter(Stretch::hasStep)
                                .mapToLong(one -> one.run().seconds())
                                .anyMatch(its -> its >= seconds && its <= SHORT_RUN_SECONDS)
                : seconds >= LONG_RUN_SECONDS
                        || (seconds > SHORT_RUN_SECONDS
                                && !attempt.hasSameErrorAs(earlier.getLast().attempt()));
        return likely && attempts.before(attempt).gotFurther(attempt);
    }

    static boolean hasStep(Attempt attempt) {
        return attempt.run().step().isPresent() && !attempt.run().newStage();
    }

    /**
     * Returns the failures, oldest first. Restarts that the program has asked for count only if they are like the
     * newest run's end.
     */
    List<Attempt> failures() {
        return attempts()
                .filter(Attempt::isFailure)
                .filter(one -> !one.failure().mayBeRequested()
                        || one.hasSameErrorAs(runs.getLast().attempt()))
                .toList();
    }

    /** Returns whether the job has failed often enough for its cause to count as lasting. */
    boolean keepsFailing() {
        return failures().size() >= FAILURE_LIMIT;
    }

    /**
     * Returns whether the newest run may have saved work although it does not count so: it was not short, and had no
     * steps.
     */
    boolean mayHideProgress() {
        Attempt last = runs.getLast().attempt();
        return !hasStep(last) && last.run().seconds() > SHORT_RUN_SECONDS;
    }

    /** Returns for how long the job has been tried since its first failure. */
    long seconds() {
        List<Attempt> failures = failures();
        long sum = 0;
        for (int index = 1; index < failures.size(); index++) {
            Attempt before = failures.get(index - 1);
            Attempt one = failures.get(index);
            // The epochs between the two were other runs, or have been dropped from the record.
            long longest = (one.run().seconds() + LONGEST_GAP_SECONDS) * Math.max(1, one.epoch() - before.epoch());
            sum += Math.clamp(Duration.between(before.at(), one.at()).toSeconds(), 0, longest);
        }
        return sum;
    }

    /** Returns whether one error has come from so many nodes that the program must be its cause. */
    boolean pointsToProgram() {
        // Until a remedy has followed a run, late reports can change its suspect.
        List<Attempt> suspected = runs.stream()
                .filter(entry -> entry.next().isPresent())
                .map(Attempts.Entry::attempt)
                .filter(one -> one.suspect().isPresent())
                .toList();
        return suspected.stream()
                .anyMatch(
                        one -> Attempt.countNodes(suspected.stream().filter(one::hasSameErrorAs)) >= NODES_FOR_PROGRAM);
    }

    /** Returns the failures that the pod has caused alone. */
    Stream<Attempt> failuresOf(PodFact pod) {
        Optional<Attempt.Suspect> same = Optional.of(Attempt.Suspect.of(pod));
        return attempts().filter(one -> one.suspect().equals(same));
    }

    long evictions() {
        return timesTried(Rung.NEW_POD) + timesTried(Rung.ANOTHER_NODE);
    }

    long timesTried(Rung rung) {
        return runs.stream().filter(entry -> entry.ledTo(rung)).count();
    }

    /** Returns when the first run ended. There must be one. */
    Instant since() {
        return runs.getFirst().attempt().at();
    }

    Stream<Attempt> attempts() {
        return runs.stream().map(Attempts.Entry::attempt);
    }
}
