package dev.fusebox.core.cut;

import dev.fusebox.core.time.Nanos;
import java.util.Arrays;

/**
 * Row 9 of the verdict table: a member considers itself cut off if all peers, or more than half of its subjects, were
 * silent for the isolation timeout. (Total silence alone would miss a small partition in which the members still hear
 * each other.)
 */
public final class IsolationRule {
    /** Covers the silence before observers vote, plus the time for traffic to resume on a recovered network. */
    private static final long DETECTION_NANOS = Nanos.ofMillis(700);

    private static final int INTERVALS = 4;

    private IsolationRule() {}

    /**
     * Returns the isolation timeout: one interval until the next heartbeat is due, plus more time than other members
     * need for a verdict.
     */
    public static long timeoutNanos(long intervalNanos, long suspicionTimeoutNanos) {
        return intervalNanos + Math.max(INTERVALS * intervalNanos, DETECTION_NANOS + suspicionTimeoutNanos);
    }

    /**
     * Returns the time at which a member is isolated if nothing more arrives.
     *
     * @param lastContactNanos time of the last contact with any peer
     * @param subjectContactsNanos for each subject without a verdict, when it was last heard or was added
     */
    public static long isolatedAtNanos(long lastContactNanos, long[] subjectContactsNanos, long timeoutNanos) {
        long byTotalSilence = lastContactNanos + timeoutNanos;
        if (subjectContactsNanos.length == 0) {
            return byTotalSilence;
        }
        long[] oldestFirst = subjectContactsNanos.clone();
        Arrays.sort(oldestFirst);
        long byMajority = oldestFirst[oldestFirst.length / 2] + timeoutNanos;
        return Math.min(byTotalSilence, byMajority);
    }
}
