package dev.fusebox.agent.operator;

import java.util.random.RandomGenerator;

/**
 * When to try again: with full jitter under a limit that starts at 200 ms and doubles to 30 s. One that lost a stream tries at once, and then
 * every second for a while: another leads by then, but half of these tries lead to the replica whose node is gone, and the next epoch waits for
 * those that are still on their way.
 */
final class ReconnectBackoff {
    static final long MAX_MILLISECONDS = 30_000;
    private static final long FIRST_LIMIT_MILLISECONDS = 200;
    private static final long AFTER_LOSS_MILLISECONDS = 2_000;
    private static final int TRIES_AFTER_LOSS = 40;
    private static final int SHARE_OF_JITTER = 5;

    private final RandomGenerator random;
    private long limitMilliseconds = FIRST_LIMIT_MILLISECONDS;
    private boolean justLost;
    private int triesAfterLoss;

    ReconnectBackoff(RandomGenerator random) {
        this.random = random;
    }

    /** A stream stands. */
    void attached() {
        limitMilliseconds = AFTER_LOSS_MILLISECONDS;
        triesAfterLoss = TRIES_AFTER_LOSS;
        justLost = true;
    }

    /** How long to wait before the next try. */
    long nextMilliseconds() {
        if (justLost) {
            justLost = false;
            return 0;
        }
        long next = random.nextLong(limitMilliseconds + 1);
        if (triesAfterLoss > 0) {
            triesAfterLoss--;
        } else {
            limitMilliseconds = Math.min(MAX_MILLISECONDS, 2 * limitMilliseconds);
        }
        return next;
    }

    /** The same, after a refusal that named a time. The operator spreads these times already, so little is added. */
    long nextMillisecondsAfter(long refusedForMilliseconds) {
        justLost = false;
        return refusedForMilliseconds + random.nextLong(refusedForMilliseconds / SHARE_OF_JITTER + 1);
    }
}
