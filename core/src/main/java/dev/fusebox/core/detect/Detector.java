package dev.fusebox.core.detect;

/**
 * Computes the suspicion level of one subject; the caller compares it with a threshold. Times are monotonic nanoseconds
 * of the observer. Not thread-safe.
 */
public interface Detector {
    /** Upper limit of the suspicion level. */
    double MAX_LEVEL = 300.0;

    /**
     * Records a heartbeat. Ignores a sequence number that is not above the highest so far.
     *
     * @return whether the heartbeat was new
     */
    boolean heartbeat(long sequence, long nowNanos);

    /** Resets the expected sequence number, because the subject began a new session. */
    void senderRestarted();

    /** Counts silence from now and keeps the statistics. Called on a sign of life other than a heartbeat. */
    void restart(long nowNanos);

    /** Returns the suspicion level, 0 to {@link #MAX_LEVEL}. The level never falls while nothing arrives. */
    double level(long nowNanos);

    /** Returns when the level will reach the threshold if nothing arrives. */
    long reachesAtNanos(double threshold);
}
