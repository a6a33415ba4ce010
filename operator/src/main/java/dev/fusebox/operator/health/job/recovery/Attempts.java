package dev.fusebox.operator.health.job.recovery;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The record of a job's latest attempts to run, oldest first. The rules for recovery ask it whether the job still gets
 * further between its failures, and which remedies have been tried, so that they can choose a stronger one or give up.
 * {@code status.recovery} stores it, so it outlives the job's pods and the operator's leader.
 *
 * <p>Most attempts are <em>runs</em>, which record one epoch each. The others record a pod that was replaced because it
 * did not answer. A <em>streak</em> is one failed run, and each later one that got no further. A step is a training
 * step that the program reports. The remedies are called {@linkplain Rung rungs}. The last of them is a hand-over.
 *
 * @param owners the UIDs of the pods' owners, by which this job is told from a later one of the same name
 */
public record Attempts(List<String> owners, List<Entry> entries, Tries tries) {
    public static final Attempts EMPTY = new Attempts(List.of(), List.of(), Tries.NONE);
    public static final int MAX_ENTRIES = 16;

    /** A program that has run this long has probably saved some work. */
    public static final long LONG_RUN_SECONDS = 3_600;

    /** A program that fails within this time may still be setting itself up. */
    private static final long SET_UP_SECONDS = 600;

    /**
     * An attempt with the counts up to it, so that older entries can be dropped.
     *
     * @param streak the number of failures in the streak, up to and including this attempt
     * @param highestStep the training step that a later attempt has to pass to have got further
     * @param next the remedy that has followed; empty while commands are still ending, because their reports can change
     *     the attempt
     */
    public record Entry(Attempt attempt, int streak, Optional<Long> highestStep, Optional<Rung> next) {
        boolean ledTo(Rung rung) {
            return next.equals(Optional.of(rung));
        }
    }

    /**
     * What has been tried for a job that does not start again.
     *
     * @param waitedMinutes how long the commands have waited for an epoch since the last hand-over
     * @param handOvers the number of hand-overs since the commands last ran
     * @param renewed whether all pods have been replaced since the job's last progress, because it showed no sign of
     *     life after a restart. That is tried only once
     */
    public record Tries(int waitedMinutes, int handOvers, boolean renewed) {
        public static final Tries NONE = new Tries(0, 0, false);
    }

    /** Adds the attempt. When it is already recorded, and late reports have changed it, it replaces that entry. */
    public Attempts with(Attempt attempt) {
        Attempts earlier = before(attempt);
        int index = earlier.entries.size();
        List<Entry> all = new ArrayList<>(entries);
        Optional<Rung> next = index < all.size() ? all.remove(index).next : Optional.empty();
        all.add(index, earlier.count(attempt, next));
        return all.size() > MAX_ENTRIES ? with(all).withoutOldest() : with(all);
    }

    /**
     * Drops the oldest entry that no rule needs. While a job waits for an outage to pass, the rules need the run that
     * shows that it has worked, its first failures, and those that have led to more than a restart.
     */
    private Attempts withoutOldest() {
        List<Entry> stretch = Stretch.of(this).runs();
        Stream<Entry> telling = stretch.stream()
                .filter(entry -> stretch.indexOf(entry) <= Stretch.FAILURE_LIMIT || !entry.ledTo(Rung.RESTART))
                .limit(MAX_ENTRIES - Stretch.FAILURE_LIMIT - 1);
        List<Entry> needed = Stream.concat(telling, lastWork().stream()).toList();
        List<Entry> rest = new ArrayList<>(entries);
        rest.remove(entries.stream()
                .filter(entry -> !needed.contains(entry))
                .findFirst()
                .orElseThrow());
        return with(rest);
    }

    /** Returns whether the job has once run for so long that its program has got going. */
    public boolean hasWorked() {
        return lastWork().isPresent();
    }

    private Optional<Entry> lastWork() {
        return runs().filter(entry -> entry.attempt.run().seconds() >= SET_UP_SECONDS)
                .findFirst();
    }

    /** Returns whether the oldest run is kept only to show that the job has worked, and those after it are dropped. */
    boolean keepsAnOldRun() {
        List<Entry> runs = runs().toList().reversed();
        return entries.size() >= MAX_ENTRIES - 1
                && runs.size() > 1
                && runs.get(1).attempt.epoch() > runs.getFirst().attempt.epoch() + 1;
    }

    /** Records that the rung has followed the attempt, unless a stronger one has. */
    Attempts with(Attempt attempt, Rung next) {
        return with(entries.stream()
                .map(entry -> entry.attempt.isVersionOf(attempt)
                        ? new Entry(
                                entry.attempt,
                                entry.streak,
                                entry.highestStep,
                                Stream.concat(entry.next.stream(), Stream.of(next))
                                        .max(Comparator.naturalOrder()))
                        : entry)
                .toList());
    }

    /** Records that the rung has followed the run of that epoch, if there was one. */
    Attempts withRung(long epoch, Rung next) {
        return of(epoch).map(entry -> with(entry.attempt, next)).orElse(this);
    }

    Attempts withWait(int waitedMinutes, int handOvers) {
        return new Attempts(owners, entries, new Tries(waitedMinutes, handOvers, tries.renewed));
    }

    Attempts withRenewed(boolean renewed) {
        return new Attempts(owners, entries, new Tries(tries.waitedMinutes, tries.handOvers, renewed));
    }

    private Attempts with(List<Entry> all) {
        return new Attempts(owners, List.copyOf(all), tries);
    }

    /**
     * Returns the entry for an attempt that follows these. When the attempt has got further, the streak begins anew.
     * Its last step then becomes the step to pass, as it also does when the program has begun to count its steps anew.
     */
    private Entry count(Attempt attempt, Optional<Rung> next) {
        boolean further = gotFurther(attempt);
        int streak = further ? 0 : streak();
        Optional<Long> highest = attempt.run()
                .step()
                .filter(step -> further || attempt.run().newStage())
                .or(this::highestStep);
        return new Entry(attempt, attempt.end() == Attempt.End.FAILED ? streak + 1 : streak, highest, next);
    }

    /**
     * Returns whether an attempt that follows these may have got the job further. When it reports steps, it must pass
     * the highest one, with an exception for long runs. When it reports none, or has begun to count them anew, any of
     * three signs is enough: it ran for {@link #LONG_RUN_SECONDS}, it outlasted the last failed run, or it failed in
     * another way. Two failures are alike if they have the same error after about the same time.
     */
    boolean gotFurther(Attempt attempt) {
        Attempt.Run run = attempt.run();
        boolean ranLong = run.seconds() >= LONG_RUN_SECONDS;
        Optional<Attempt> last = failures().map(Entry::attempt).findFirst();
        boolean alike = last.filter(failed -> attempt.hasSameErrorAs(failed) && run.takesAsLongAs(failed.run()))
                .isPresent();
        if (run.step().isPresent() && !run.newStage()) {
            int order = highestStep().map(run.step().get()::compareTo).orElse(1);
            // When a long run ends at a lower step and does not repeat the last failure, it counts as further, because
            // it may be in a later stage of the program, which counts its steps anew, and whose beginning the operator
            // has missed.
            return order > 0 || (order < 0 && ranLong && !alike);
        }
        // When a program that has reported steps before fails ahead of its first one, a different error is no sign of
        // progress.
        boolean beforeFirstStep = run.step().isEmpty() && highestStep().isPresent();
        return ranLong
                || last.map(failed -> run.outlasts(failed.run())).orElse(true)
                || (attempt.end() == Attempt.End.FAILED && !beforeFirstStep && !alike);
    }

    /** Returns the run of that epoch. */
    public Optional<Entry> of(long epoch) {
        return runs().filter(entry -> entry.attempt.epoch() == epoch).findFirst();
    }

    /** Returns the runs, newest first, without the entries for pods that did not answer. */
    public Stream<Entry> runs() {
        return entries.reversed().stream().filter(entry -> entry.attempt.end() != Attempt.End.UNANSWERED);
    }

    /** Returns the record as it was before the attempt. */
    Attempts before(Attempt attempt) {
        return with(entries.stream()
                .takeWhile(entry -> !entry.attempt.isVersionOf(attempt))
                .toList());
    }

    /** Returns the number of failures in the current streak. */
    int streak() {
        return runs().findFirst().map(Entry::streak).orElse(0);
    }

    /**
     * Returns since when the job has failed for a reason of its own, if that has shown: its runs have had one error on
     * three nodes without progress, or its pods did not start or answer on three nodes since its last run.
     */
    Optional<Instant> programAtFaultSince() {
        List<Attempt> unstarted = entries.reversed().stream()
                .map(Entry::attempt)
                .takeWhile(attempt -> attempt.end() == Attempt.End.UNANSWERED)
                .toList();
        if (Attempt.countNodes(unstarted.stream()) >= Stretch.NODES_FOR_PROGRAM) {
            return unstarted.stream().map(Attempt::at).min(Comparator.naturalOrder());
        }
        return Optional.of(Stretch.of(this)).filter(Stretch::pointsToProgram).map(Stretch::since);
    }

    Optional<Long> highestStep() {
        return runs().findFirst().flatMap(Entry::highestStep);
    }

    private Stream<Entry> failures() {
        return runs().filter(entry -> entry.attempt.end() == Attempt.End.FAILED);
    }
}
