package dev.fusebox.core.detect;

/**
 * The phi accrual failure detector (Hayashibara, Défago, Yared, Katayama: The phi accrual failure detector, SRDS 2004, section 4.3).
 * The level is -log10 of the probability that the next heartbeat comes later than now, inter-arrival times distributed as the latest
 * ones of a window: a level of 8 is a silence that a healthy subject shows once in 10^8 intervals.
 *
 * <p>An outage stays out of the statistics: the interval that ends a suspected silence is no sample, nor is one longer than the longest
 * that may be, nor are the queued heartbeats that follow such an interval in a burst. Short intervals that follow no stall are samples
 * like any other. Not thread-safe.
 */
public final class PhiAccrual implements Detector {
    /** Samples that a group's detector keeps. */
    public static final int WINDOW_SIZE = 200;

    /** The floor of the deviation in a group is this part of the interval. */
    public static final int DEVIATION_FLOOR_DIVISOR = 5;

    /** The first estimate of the deviation, as a part of the mean. */
    private static final int FIRST_DEVIATION_DIVISOR = 4;

    /** After a stall, heartbeats closer together than this part of the mean were queued somewhere: they tell nothing of the sender. */
    private static final int BURST_DIVISOR = 4;

    /** At so many spreads beyond the mean every distribution has reached {@link #MAX_LEVEL}. */
    private static final double FARTHEST = 1_000;

    private final Settings settings;
    private final SampleWindow window;
    private final double outageScore;
    private long highest;
    private long lastAliveNanos;
    private long lastArrivalNanos;
    private boolean afterStall;
    private double meanNanos;
    private double spreadNanos;

    /**
     * What can be set.
     *
     * @param threshold the level from which a silence counts as an outage
     * @param windowSize samples that are kept, 2 or more
     * @param distribution of the inter-arrival times
     * @param firstIntervalNanos mean before anything arrived; its deviation is a quarter of it
     * @param minDeviationNanos floor of the deviation: a very regular sender is not suspected for one late packet
     * @param acceptablePauseNanos added to the mean
     * @param maxIntervalNanos longer intervals are no samples
     */
    public record Settings(
            double threshold,
            int windowSize,
            Distribution distribution,
            long firstIntervalNanos,
            long minDeviationNanos,
            long acceptablePauseNanos,
            long maxIntervalNanos) {
        /** What a group has whose members send at this interval. */
        public static Settings of(long intervalNanos, double threshold) {
            return new Settings(
                    threshold,
                    WINDOW_SIZE,
                    new NormalTail(),
                    intervalNanos,
                    intervalNanos / DEVIATION_FLOOR_DIVISOR,
                    0,
                    Long.MAX_VALUE);
        }
    }

    /** A detector that behaves as if a heartbeat had arrived one interval after now. */
    public PhiAccrual(Settings settings, long nowNanos) {
        long interval = settings.firstIntervalNanos();
        this.settings = settings;
        this.window = new SampleWindow(settings.windowSize());
        this.outageScore = scoreAt(settings.threshold());
        this.lastAliveNanos = nowNanos + interval;
        this.lastArrivalNanos = lastAliveNanos;
        window.add(interval - interval / FIRST_DEVIATION_DIVISOR);
        sample(interval + interval / FIRST_DEVIATION_DIVISOR);
    }

    @Override
    public boolean heartbeat(long sequence, long nowNanos) {
        if (sequence <= highest) {
            return false;
        }
        if (highest > 0) {
            learn(nowNanos - lastArrivalNanos, nowNanos);
        }
        highest = sequence;
        lastArrivalNanos = nowNanos;
        lastAliveNanos = nowNanos;
        return true;
    }

    private void learn(long intervalNanos, long nowNanos) {
        boolean queued = afterStall && intervalNanos < window.mean() / BURST_DIVISOR;
        boolean stall = score(nowNanos) >= outageScore
                || intervalNanos > settings.maxIntervalNanos()
                || lastAliveNanos > lastArrivalNanos;
        afterStall = stall || queued;
        if (!afterStall) {
            sample(intervalNanos);
        }
    }

    private void sample(long intervalNanos) {
        window.add(intervalNanos);
        meanNanos = window.mean() + settings.acceptablePauseNanos();
        double deviation = Math.max(window.deviation(), settings.minDeviationNanos());
        spreadNanos = settings.distribution().spread(meanNanos, deviation);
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
        return levelAt(score(nowNanos));
    }

    @Override
    public long reachesAtNanos(double threshold) {
        double score = threshold == settings.threshold() ? outageScore : scoreAt(threshold);
        return lastAliveNanos + (long) Math.ceil(meanNanos + score * spreadNanos);
    }

    /** How far the silence is beyond the mean, in spreads. */
    private double score(long nowNanos) {
        return (nowNanos - lastAliveNanos - meanNanos) / spreadNanos;
    }

    private double levelAt(double score) {
        return Math.clamp(settings.distribution().level(score), 0, MAX_LEVEL);
    }

    /** The score at which the level is reached, found by halving; a level above the highest counts as the highest. */
    private double scoreAt(double level) {
        double wanted = Math.min(level, MAX_LEVEL);
        double low = -FARTHEST;
        double high = FARTHEST;
        for (int i = 0; i < Double.SIZE; i++) {
            double middle = (low + high) / 2;
            if (levelAt(middle) < wanted) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return high;
    }
}
