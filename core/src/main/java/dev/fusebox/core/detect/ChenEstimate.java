package dev.fusebox.core.detect;

/**
 * NFD-E (Chen, Toueg, Aguilera: On the quality of service of failure detectors, IEEE Transactions on Computers 51(5),
 * 2002, section 6.3). The subject sends heartbeat s at its s-th interval, so A - interval * s is when its schedule
 * began plus the delay; the mean of this value over the latest arrivals gives the expected arrival of the next one, EA.
 * Lost heartbeats do not disturb the estimate, because it uses sequence numbers. The subject is suspected from EA +
 * alpha on; the level is (now - EA) / alpha, so that 1 is the paper's rule and any threshold t the paper's rule with
 * margin t * alpha.
 *
 * <p>The paper's senders keep one schedule for ever. Ours pause, do not make up for a late heartbeat, and send at a
 * shorter interval if another group requires one. So the estimate restarts at a heartbeat that ends a suspected silence
 * and is late by more than half an interval, and at one that is early by as much, which no delay explains. Not
 * thread-safe.
 */
public final class ChenEstimate implements Detector {
    /** Number of arrivals that a group's detector keeps. */
    public static final int WINDOW_SIZE = 32;

    private final double threshold;
    private final long intervalNanos;
    private final long alphaNanos;

    /** Delay of each heartbeat against the schedule, relative to the first heartbeat. */
    private final SampleWindow delays;

    private double lastDelay;
    private long highest;
    private long lastArrivalNanos;
    private long expectedNanos;

    /**
     * Creates a detector that behaves as if a heartbeat arrived one interval from now.
     *
     * @param threshold the level at which the subject is suspected
     * @param intervalNanos the subject's heartbeat interval
     * @param windowSize number of arrivals in the estimate
     * @param alphaNanos safety margin
     */
    public ChenEstimate(double threshold, long intervalNanos, int windowSize, long alphaNanos, long nowNanos) {
        this.threshold = threshold;
        this.intervalNanos = intervalNanos;
        this.alphaNanos = alphaNanos;
        this.delays = new SampleWindow(windowSize);
        this.expectedNanos = nowNanos + 2 * intervalNanos;
    }

    @Override
    public boolean heartbeat(long sequence, long nowNanos) {
        if (sequence <= highest) {
            return false;
        }
        double delay = lastDelay + (nowNanos - lastArrivalNanos) - (double) (sequence - highest) * intervalNanos;
        if (highest == 0 || isOfAnotherSchedule(delay, nowNanos)) {
            delays.clear();
            delay = 0;
        }
        delays.add(delay);
        highest = sequence;
        lastDelay = delay;
        lastArrivalNanos = nowNanos;
        expectedNanos = nowNanos + intervalNanos + (long) (delays.mean() - delay);
        return true;
    }

    private boolean isOfAnotherSchedule(double delay, long nowNanos) {
        double much = intervalNanos / 2.0;
        boolean paused = delay - delays.mean() > much && level(nowNanos) >= threshold;
        return paused || delay < delays.oldest() - much;
    }

    @Override
    public void senderRestarted() {
        highest = 0;
    }

    @Override
    public void restart(long nowNanos) {
        expectedNanos = Math.max(expectedNanos, nowNanos + intervalNanos);
    }

    @Override
    public double level(long nowNanos) {
        return Math.clamp((double) (nowNanos - expectedNanos) / alphaNanos, 0, MAX_LEVEL);
    }

    @Override
    public long reachesAtNanos(double threshold) {
        return expectedNanos + (long) Math.ceil(Math.min(threshold, MAX_LEVEL) * alphaNanos);
    }
}
