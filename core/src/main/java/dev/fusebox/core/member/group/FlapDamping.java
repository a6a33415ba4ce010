package dev.fusebox.core.member.group;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.Map;

/**
 * Lengthens the suspicion timeout of members that answered right after they were declared failed, across epochs. A
 * slightly longer timeout would have avoided that burn, so the next one is four times as long, and one bad node
 * disrupts the group less each time. RFC 2439 damps routes in this way. A member that restarted really failed and is
 * not damped. Entries expire, which bounds memory. Not thread-safe.
 */
public final class FlapDamping {
    /** A member that answers within this time after a verdict was alive all along: a flap. */
    static final long FLAP_WINDOW_NANOS = Nanos.ofMillis(2_000);

    /** A member's history expires after this long without trouble. */
    static final long FORGET_NANOS = Nanos.ofMillis(100_000);

    /** Limits the timeout to 16 times its base, so that real failures are still detected. */
    static final int MAX_ESCALATIONS = 2;

    /** Damping lengthens no timeout beyond this, or a patient group would wait minutes for a real failure. */
    static final long MAX_DAMPED_NANOS = Nanos.ofMillis(16_000);

    private static final int FACTOR = 4;

    private final Map<MemberId, FlapHistory> histories = new HashMap<>();

    /** A member's number of flaps, the time of its last trouble, and whether it is silent since its latest verdict. */
    private record FlapHistory(int times, long lastNanos, boolean declaredFailed) {}

    /** Records an unreachable or isolated verdict. Further verdicts within the flap window count as the same one. */
    void declaredFailed(MemberId member, long nowNanos) {
        histories.values().removeIf(history -> nowNanos - history.lastNanos >= FORGET_NANOS);
        histories.merge(
                member,
                new FlapHistory(0, nowNanos, true),
                (before, first) -> nowNanos - before.lastNanos <= FLAP_WINDOW_NANOS
                        ? before
                        : new FlapHistory(before.times, nowNanos, true));
    }

    /** Records a message from the member, which is a flap if it closely follows a verdict. */
    void onContact(MemberId member, long nowNanos) {
        if (histories.isEmpty()) {
            return;
        }
        histories.computeIfPresent(member, (m, history) -> {
            boolean soon = history.declaredFailed && nowNanos - history.lastNanos <= FLAP_WINDOW_NANOS;
            return soon
                    ? new FlapHistory(history.times + 1, nowNanos, false)
                    : new FlapHistory(history.times, history.lastNanos, false);
        });
    }

    /** Postpones the expiry of the member's history, because it was suspected again. */
    void onSuspicionCleared(MemberId member, long nowNanos) {
        histories.computeIfPresent(
                member, (m, history) -> new FlapHistory(history.times, nowNanos, history.declaredFailed));
    }

    /** Forgets a member that restarted: the verdict was correct. */
    void restarted(MemberId member) {
        histories.remove(member);
    }

    /** Returns the given timeout, lengthened if the member has flapped. */
    long dampedTimeoutNanos(MemberId member, long firstNanos, long nowNanos) {
        FlapHistory history = histories.get(member);
        long timeout = firstNanos;
        for (int i = 0;
                history != null
                        && nowNanos - history.lastNanos < FORGET_NANOS
                        && i < Math.min(history.times, MAX_ESCALATIONS);
                i++) {
            timeout *= FACTOR;
        }
        return Math.max(firstNanos, Math.min(timeout, MAX_DAMPED_NANOS));
    }
}
