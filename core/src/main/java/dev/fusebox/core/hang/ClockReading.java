package dev.fusebox.core.hang;

import java.util.Optional;

/**
 * What the clock of progress shows for one epoch.
 *
 * @param work absent until the job's work has begun
 * @param ranksWatched whether every rank has had a probe
 * @param lifelessStartMillis for how long a job that has not got going has shown no sign of life; otherwise 0
 * @param limitSeconds the limit in force for a lifeless pause; 0 if none is set
 * @param learntSeconds the floor of that limit; 0 if nothing has been learnt
 * @param lifelessPauses how many lifeless pauses outlasted the owner's limit, or the usual one, and ended by themselves
 * @param longestLifelessMillis the longest lifeless pause that ended by itself
 * @param ranksRead whether every rank's probe reads its operations now
 */
public record ClockReading(
        Optional<Work> work,
        boolean ranksWatched,
        long lifelessStartMillis,
        int limitSeconds,
        int learntSeconds,
        int lifelessPauses,
        long longestLifelessMillis,
        boolean ranksRead,
        Hindrance hindrance) {
    /** Nothing has been seen. */
    public static final ClockReading NONE =
            new ClockReading(Optional.empty(), false, 0, 0, 0, 0, 0, false, Hindrance.NONE);

    /** The times since the first and the last progress. The second is 0 while the job progresses. */
    public record Work(long sinceFirstMillis, long idleMillis) {}

    /** Returns this reading as it stands that much later. Lifeless time rises only with new evidence. */
    ClockReading after(long millis) {
        return new ClockReading(
                work.map(w -> new Work(w.sinceFirstMillis + millis, w.idleMillis == 0 ? 0 : w.idleMillis + millis)),
                ranksWatched,
                lifelessStartMillis,
                limitSeconds,
                learntSeconds,
                lifelessPauses,
                longestLifelessMillis,
                ranksRead,
                hindrance);
    }

    /** Returns whether the two differ in more than the passing of time. */
    boolean differsFrom(ClockReading other) {
        return work.isPresent() != other.work.isPresent()
                || ranksWatched != other.ranksWatched
                || ranksRead != other.ranksRead
                || !hindrance.equals(other.hindrance)
                || isStartOverdue() != other.isStartOverdue()
                || learntSeconds != other.learntSeconds
                || lifelessPauses != other.lifelessPauses;
    }

    private boolean isStartOverdue() {
        return limitSeconds > 0 && lifelessStartMillis >= limitSeconds * 1_000L;
    }
}
