package dev.fusebox.core.cut;

import dev.fusebox.core.time.Nanos;
import java.util.Arrays;

/**
 * Row 9 of the verdict table, about oneself: cut off if nobody was heard for the isolation timeout, or more than half of the own
 * subjects were silent that long. (Total silence alone would miss small components that still hear each other.)
 */
public final class IsolationRule {
    /** Silence until observers vote, and time for a network that comes back to be heard again. */
    private static final long DETECTION_NANOS = Nanos.ofMillis(700);

    private static final int INTERVALS = 4;

    private IsolationRule() {}

    /** How long silence must last: longer than others need for a verdict, counted from when the next heartbeat was due. */
    public static long timeoutNanos(long intervalNanos, long suspicionTimeoutNanos) {
        return intervalNanos + Math.max(INTERVALS * intervalNanos, DETECTION_NANOS + suspicionTimeoutNanos);
    }

    /**
     * When a member will be isolated if nothing is heard from now on.
     *
     * @param anyoneHeardNanos when anyone at all was heard last
     * @param subjectsHeardNanos when each subject without a verdict was heard last, or was added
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
