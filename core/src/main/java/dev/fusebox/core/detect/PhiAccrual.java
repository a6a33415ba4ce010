package dev.fusebox.core.detect;

/**
 * The phi accrual failure detector (Hayashibara, Défago, Yared, Katayama: The phi accrual failure detector, SRDS 2004,
 * section 4.3). The level is -log10 of the probability that the next heartbeat arrives later than now, estimated from a
 * window of recent inter-arrival times. Level 8 is a silence that a healthy subject shows once in 10^8 intervals.
 * {@link Settings} describes the trade-off of each parameter.
 *
 * <p>Outages are kept out of the statistics. The detector does not sample an interval that ends a suspected silence,
 * spans a {@link #restart} or exceeds the maximum, nor the burst of queued heartbeats that follows such an interval.
 * Other short intervals are sampled as usual. Not thread-safe.
 */
public final class PhiAccrual implements Detector {
    /** Number of samples that a group's detector keeps. */
    public static final int WINDOW_SIZE = 200;

    /** In a group, the minimum deviation is the interval divided by this value. */
    public static final int DEVIATION_FLOOR_DIVISOR = 5;

    /** The initial deviation is the initial mean divided by this value. */
    private static final int FIRST_DEVIATION_DIVISOR = 4;

    /**
     * After a stall, heartbeats closer together than the mean divided by this value were queued on the way, and say
     * nothing about the sender.
     */
    private static final int BURST_DIVISOR = 4;

    /** At this many spreads beyond the mean every distribution has reached {@link #MAX_LEVEL}. */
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
     * The parameters of the detector.
     *
     * @param threshold the level at which a silence counts as an outage. Too low: ordinary jitter raises suspicions,
     *     and is never learnt because it counts as an outage. Too high: failures are detected late, and short outages
     *     enter the statistics.
     * @param windowSize number of samples kept, 2 or more. Too low: the estimate jumps with each sample and soon
     *     forgets rare delays. Too high: the estimate adapts slowly, and each heartbeat costs more CPU, since the whole
     *     window is summed.
     * @param distribution the distribution of inter-arrival times. Too light a tail: rare delays raise suspicions. Too
     *     heavy a tail: failures are detected late.
     * @param firstIntervalNanos the initial mean; the initial deviation is a quarter of it. Too low: a healthy subject
     *     is suspected, and if each real interval looks like an outage the mean is never corrected. Too high: failures
     *     are detected late until real samples outweigh the initial ones.
     * @param minDeviationNanos lower limit of the deviation. Too low: a very regular sender is suspected for one late
     *     packet. Too high: the measured jitter no longer matters, and failures are detected late.
     * @param acceptablePauseNanos added to the mean. Too low: a garbage collection or a retransmission raises a
     *     suspicion. Too high: every detection is late, by this much with the normal distribution.
     * @param maxIntervalNanos longer intervals are not sampled. Too low: ordinary delays are not learnt, so the subject
     *     is suspected too early. Too high: long pauses below the threshold raise the estimate and slow down detection.
     */
    public record Settings(
            double threshold,
            int windowSize,
            InterArrivalDistribution distribution,
            long firstIntervalNanos,
            long minDeviationNanos,
            long acceptablePauseNanos,
            long maxIntervalNanos) {
        /** Returns the settings for a group with this heartbeat interval. */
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

    /** Creates a detector that behaves as if a heartbeat arrived one interval from now. */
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

    /** Returns how far the silence is beyond the mean, in spreads. */
    private double score(long nowNanos) {
        return (nowNanos - lastAliveNanos - meanNanos) / spreadNanos;
    }

    private double levelAt(double score) {
        return Math.clamp(settings.distribution().level(score), 0, MAX_LEVEL);
    }

    /** Returns the score at which the level is reached, by bisection. The level is capped at {@link #MAX_LEVEL}. */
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
