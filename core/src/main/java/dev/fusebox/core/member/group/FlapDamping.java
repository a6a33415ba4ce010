package dev.fusebox.core.member.group;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.HashMap;
import java.util.Map;

/**
 * Members that were convicted and spoke again at once, over all epochs: a little more patience would have spared everybody. So the others
 * are four times as patient with such a member the next time, and one bad node costs them less each time, not the same. Flap damping, as
 * RFC 2439 does it for routes. Who was restarted did fail. Bounded by what forgets. Not thread-safe.
 */
public final class FlapDamping {
    /** Who speaks again within this time of a verdict was there all the while. */
    static final long FLAP_WINDOW_NANOS = Nanos.ofMillis(2_000);

    /** Who was well for so long is as good as new. */
    static final long FORGET_NANOS = Nanos.ofMillis(100_000);

    /** At most 16 times the patience: a death must still be noticed. */
    static final int MAX_ESCALATIONS = 2;

    private static final int FACTOR = 4;

    private final Map<MemberId, FlapHistory> histories = new HashMap<>();

    /** What became of a member: how often it was back at once, and whether the newest verdict is still to be outlived. */
    private record FlapHistory(int times, long lastNanos, boolean declaredFailed) {}

    /** A verdict that nobody reaches it, or that it reaches nobody; others that come soon after are the same trouble. */
    void declaredFailed(MemberId member, long nowNanos) {
        histories.values().removeIf(history -> nowNanos - history.lastNanos >= FORGET_NANOS);
        histories.merge(
                member,
                new FlapHistory(0, nowNanos, true),
                (before, first) -> nowNanos - before.lastNanos <= FLAP_WINDOW_NANOS
                        ? before
                        : new FlapHistory(before.times, nowNanos, true));
    }

    /** It said something. */
    void onContact(MemberId member, long nowNanos) {
        histories.computeIfPresent(member, (m, history) -> {
            boolean soon = history.declaredFailed && nowNanos - history.lastNanos <= FLAP_WINDOW_NANOS;
            return soon
                    ? new FlapHistory(history.times + 1, nowNanos, false)
                    : new FlapHistory(history.times, history.lastNanos, false);
        });
    }

    /** It was suspected again, and was there. */
    void onSuspicionCleared(MemberId member, long nowNanos) {
        histories.computeIfPresent(
                member, (m, history) -> new FlapHistory(history.times, nowNanos, history.declaredFailed));
    }

    /** It began anew: what was said about it was true. */
    void restarted(MemberId member) {
        histories.remove(member);
    }

    /** That patience, or more for a member that needed more. */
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
        return timeout;
    }
}
