package dev.fusebox.core.hang;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.LearntLimit;
import java.util.List;

/**
 * For how long a job may show no sign of life. Learns from the lifeless pauses of one epoch that end by themselves, and
 * counts them. Not thread-safe.
 */
final class LifelessLimit {
    /** Stands in for the owner's limit where none is set, so that the count shows what the rule would do. */
    private static final int USUAL_SECONDS = 120;
    /** Turns the longest default timeout, 30 minutes, into the usual limit. */
    private static final int TIMEOUT_DIVISOR = 15;
    /** Ranks also move when their collective times out. A pause is learnt for good once they go on for this long. */
    private static final long PROOF_MILLIS = 5_000;

    private LearntLimit learnt;
    private int baseSeconds = USUAL_SECONDS;
    private long raisedTimeoutMillis;
    private int pauses;
    private long longestMillis;
    private long longestEndedMillis;
    /** The longest lifeless stretch since the last progress, and when the job was last seen lifeless. */
    private long openMillis;

    private long openSeenMillis;

    LifelessLimit(LearntLimit learnt, ClockReading earlier) {
        this.learnt = learnt;
        this.pauses = earlier.lifelessPauses();
        this.longestMillis = earlier.longestLifelessMillis();
    }

    /** Takes over the settings and the program's timeout, which can both change within an epoch. */
    void configure(HangSettings settings, long timeoutMillis) {
        baseSeconds = settings.burnsWhenLifeless() ? settings.burnWhenLifelessAfterSeconds() : USUAL_SECONDS;
        learnt = settings.learnt().and(learnt);
        raisedTimeoutMillis = timeoutMillis;
    }

    /** Notes a lifeless stretch. One in a job's start says little about its work, and counts only above the limit. */
    void onLifeless(long millis, boolean starting, long seenMillis) {
        if (millis >= (starting ? baseSeconds * 1_000L : 1)) {
            openMillis = Math.max(openMillis, millis);
            openSeenMillis = seenMillis;
        }
    }

    /** Notes the time up to which every member has made progress. */
    void onProgress(long atMillis) {
        if (openMillis > 0 && atMillis > openSeenMillis) {
            pauses += openMillis >= baseSeconds * 1_000L ? 1 : 0;
            if (openMillis > longestMillis) {
                longestMillis = openMillis;
                longestEndedMillis = atMillis;
            }
            openMillis = 0;
        }
        int floorSeconds = toSeconds(2 * longestMillis);
        if (floorSeconds > Math.max(baseSeconds, learnt.seconds()) && atMillis - longestEndedMillis >= PROOF_MILLIS) {
            learnt = learnt.and(new LearntLimit(floorSeconds, List.of()));
        }
    }

    /** Returns the limit for a pause at that place. It is longer where such a pause has caused a restart before. */
    int seconds(String place) {
        long millis = Math.max(
                Math.max(baseSeconds, learnt.seconds()) * 1_000L,
                Math.max(raisedTimeoutMillis / TIMEOUT_DIVISOR, 2 * longestMillis));
        if (!learnt.places().contains(place)) {
            return toSeconds(millis);
        }
        return Math.max(toSeconds(millis), learnt.trialSeconds().orElse(toSeconds(2 * millis)));
    }

    /**
     * Returns the facts of a burn at that place. When no operator runs trials, a doubled limit that has run out becomes
     * the floor, because nothing else would double it again.
     */
    BurnCause.Lifeless burnAt(String place) {
        int limitSeconds = seconds(place);
        boolean raisesFloor = learnt.trialSeconds().isEmpty() && learnt.places().contains(place);
        return new BurnCause.Lifeless(place, limitSeconds, raisesFloor ? limitSeconds : learnt.seconds());
    }

    int learntSeconds() {
        return learnt.seconds();
    }

    int pauses() {
        return pauses;
    }

    long longestMillis() {
        return longestMillis;
    }

    private static int toSeconds(long millis) {
        return (int) Math.min(Math.ceilDiv(millis, 1_000), HangSettings.MAX_SECONDS);
    }
}
