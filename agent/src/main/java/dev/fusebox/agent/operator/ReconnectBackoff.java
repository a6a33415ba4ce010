package dev.fusebox.agent.operator;

import java.util.random.RandomGenerator;

/**
 * Backoff for reconnecting to the operator: full jitter under a limit that doubles from 200 ms to 30 s. After losing a
 * stream, the agent retries at once, and then about every second for a while. Another replica leads by then, but half
 * of the attempts go to the replica on the lost node, and the next epoch waits for agents that have not reconnected.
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

    /** Records that a stream is open. */
    void attached() {
        limitMilliseconds = AFTER_LOSS_MILLISECONDS;
        triesAfterLoss = TRIES_AFTER_LOSS;
        justLost = true;
    }

    /**
     * Returns the delay before the next attempt.
     *
     * @param spentMilliseconds how long the failed attempt took; it counts toward the delay, as in gRPC's own backoff
     */
    long nextMilliseconds(long spentMilliseconds) {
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
        return Math.max(0, next - spentMilliseconds);
    }

    /**
     * Returns the delay after a refusal that named one. Adds little jitter: the operator already spreads these delays.
     */
    long nextMillisecondsAfter(long refusedForMilliseconds) {
        justLost = false;
        return refusedForMilliseconds + random.nextLong(refusedForMilliseconds / SHARE_OF_JITTER + 1);
    }
}
