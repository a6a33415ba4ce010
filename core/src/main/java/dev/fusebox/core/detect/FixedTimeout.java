package dev.fusebox.core.detect;

/**
 * Measures a subject's silence in fixed steps, without adapting. Implements {@code HeartbeatDeadline}, {@code Ping},
 * {@code HeartbeatPath} and {@code GossipCounter}, which differ in what ends a silence. Not thread-safe.
 */
public final class FixedTimeout implements Detector {
    private final long graceNanos;
    private final long stepNanos;
    private final boolean wholeSteps;
    private long highest;
    private long lastAliveNanos;

    private FixedTimeout(long graceNanos, long stepNanos, boolean wholeSteps, long lastAliveNanos) {
        this.graceNanos = graceNanos;
        this.stepNanos = stepNanos;
        this.wholeSteps = wholeSteps;
        this.lastAliveNanos = lastAliveNanos;
    }

    /**
     * Creates the simplest push detector: the level is the silence divided by a timeout (Chandra, Toueg: Unreliable
     * failure detectors for reliable distributed systems, JACM 1996, section 3, without the growing timeout).
     *
     * @param intervalNanos the subject's heartbeat interval; the first heartbeat is expected after one interval
     */
    public static FixedTimeout deadline(long intervalNanos, long timeoutNanos, long nowNanos) {
        return new FixedTimeout(0, timeoutNanos, false, nowNanos + intervalNanos);
    }

    /**
     * Creates a detector that counts replies missed in a row (Petrov: Database Internals, chapter 9). Requests are
     * counted from the latest reply on, one interval apart; each is missed when its timeout has passed. A reply acts as
     * a heartbeat with the sequence number of its request.
     */
    public static FixedTimeout ping(long intervalNanos, long timeoutNanos, long nowNanos) {
        return new FixedTimeout(timeoutNanos, intervalNanos, true, nowNanos + intervalNanos);
    }

    /** Creates a detector that counts the observer's rounds, one per interval, since the subject's counter grew. */
    public static FixedTimeout rounds(long intervalNanos, long nowNanos) {
        return new FixedTimeout(0, intervalNanos, true, nowNanos + intervalNanos);
    }

    @Override
    public boolean heartbeat(long sequence, long nowNanos) {
        if (sequence <= highest) {
            return false;
        }
        highest = sequence;
        lastAliveNanos = nowNanos;
        return true;
    }

    @Override
    public void senderRestarted() {
        highest = 0;
    }

    @Override
    public void restart(long nowNanos) {
        lastAliveNanos = Math.max(lastAliveNanos, nowNanos);
    }

    @Override
    public double level(long nowNanos) {
        double steps = (double) (nowNanos - lastAliveNanos - graceNanos) / stepNanos;
        return Math.clamp(wholeSteps ? Math.floor(steps) : steps, 0, MAX_LEVEL);
    }

    @Override
    public long reachesAtNanos(double threshold) {
        double steps = Math.min(threshold, MAX_LEVEL);
        return lastAliveNanos + graceNanos + (long) Math.ceil((wholeSteps ? Math.ceil(steps) : steps) * stepNanos);
    }
}
