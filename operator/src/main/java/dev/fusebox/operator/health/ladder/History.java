package dev.fusebox.operator.health.ladder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The latest attempts of one run of a workload, oldest first. The status stores it. Immutable.
 *
 * @param owners the UIDs by which that run is known
 */
public record History(List<String> owners, List<Entry> entries, Standstill standstill) {
    public static final History EMPTY = new History(List.of(), List.of(), Standstill.NONE);
    public static final int MAX_ENTRIES = 16;

    /** A program that has run this long has probably saved some work. */
    public static final long LONG_RUN_SECONDS = 3_600;

    /**
     * An attempt with the counts up to it, so that older entries can be dropped.
     *
     * @param streak the failures in a row that got no further, with the first of them
     * @param next the step that has followed; empty while commands still end, whose reports can change the attempt
     */
    public record Entry(Attempt attempt, int streak, Optional<Long> highestStep, Optional<Step> next) {
        boolean ledTo(Step step) {
            return next.equals(Optional.of(step));
        }
    }

    /**
     * What has been tried for a job that does not get going.
     *
     * @param waitedMinutes how long the commands have waited for an epoch since the last hand-over
     * @param handOvers since the commands last ran
     * @param renewed whether a lifeless job has got new pods since its last progress
     */
    public record Standstill(int waitedMinutes, int handOvers, boolean renewed) {
        public static final Standstill NONE = new Standstill(0, 0, false);
    }

    /** Returns the history with that attempt, in the place of an earlier version of it. */
    public History with(Attempt attempt) {
        History earlier = before(attempt);
        int index = earlier.entries.size();
        List<Entry> all = new ArrayList<>(entries);
        Optional<Step> next = index < all.size() ? all.remove(index).next : Optional.empty();
        all.add(index, earlier.count(attempt, next));
        return with(all.subList(Math.max(0, all.size() - MAX_ENTRIES), all.size()));
    }

    /** Returns the history in which that step has followed the attempt, unless a higher one has. */
    public History with(Attempt attempt, Step next) {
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

    public History with(Standstill now) {
        return new History(owners, entries, now);
    }

    private History with(List<Entry> all) {
        return new History(owners, List.copyOf(all), standstill);
    }

    private Entry count(Attempt attempt, Optional<Step> next) {
        boolean further = gotFurther(attempt);
        int streak = further ? 0 : streak();
        Optional<Long> highest = attempt.run()
                .step()
                .filter(step -> further || attempt.run().newStage())
                .or(this::highestStep);
        return new Entry(attempt, attempt.end() == Attempt.End.FAILED ? streak + 1 : streak, highest, next);
    }

    /** Returns whether an attempt that follows these may have got the job further. In doubt it has. */
    public boolean gotFurther(Attempt attempt) {
        Attempt.Run run = attempt.run();
        boolean ranLong = run.seconds() >= LONG_RUN_SECONDS;
        Optional<Attempt> last = failures().map(Entry::attempt).findFirst();
        boolean alike = last.filter(failed -> attempt.hasSameErrorAs(failed) && run.takesAsLongAs(failed.run()))
                .isPresent();
        if (run.step().isPresent() && !run.newStage()) {
            int order = highestStep().map(run.step().get()::compareTo).orElse(1);
            // A long run that ends at a lower step may be in a stage whose beginning no leader has seen.
            return order > 0 || (order < 0 && ranLong && !alike);
        }
        boolean beforeFirstStep = run.step().isEmpty() && highestStep().isPresent();
        return ranLong
                || last.map(failed -> run.outlasts(failed.run())).orElse(true)
                || (attempt.end() == Attempt.End.FAILED && !beforeFirstStep && !alike);
    }

    /** Returns the run of that epoch. */
    public Optional<Entry> of(long epoch) {
        return runs().filter(entry -> entry.attempt.epoch() == epoch).findFirst();
    }

    /** Returns how often that step has followed a failure since the job last got further. */
    public long countInStreak(Step step) {
        return inStreak().filter(entry -> entry.ledTo(step)).count();
    }

    /** Returns the runs, newest first. */
    public Stream<Entry> runs() {
        return entries.reversed().stream().filter(entry -> entry.attempt.end() != Attempt.End.UNANSWERED);
    }

    History before(Attempt attempt) {
        return with(entries.stream()
                .takeWhile(entry -> !entry.attempt.isVersionOf(attempt))
                .toList());
    }

    int streak() {
        return runs().findFirst().map(Entry::streak).orElse(0);
    }

    Stream<Entry> inStreak() {
        return failures().limit(streak());
    }

    Optional<Long> highestStep() {
        return runs().findFirst().flatMap(Entry::highestStep);
    }

    private Stream<Entry> failures() {
        return runs().filter(entry -> entry.attempt.end() == Attempt.End.FAILED);
    }
}
