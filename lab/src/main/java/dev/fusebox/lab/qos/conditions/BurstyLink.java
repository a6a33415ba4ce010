package dev.fusebox.lab.qos.conditions;

import java.util.random.RandomGenerator;

/** A quiet link with bursts of about 1.5 s every 30 s, in which it loses 60 % and delays by 60 ms on average. */
final class BurstyLink implements Link {
    private static final double MILLI = 1e6;

    private final RandomGenerator random;
    private final Link quiet;
    private final ProcessPauses bad;

    BurstyLink(RandomGenerator random) {
        this.random = random;
        this.quiet = new QuietLink(random);
        this.bad = new ProcessPauses(random, 30_000 * MILLI, 1_500 * MILLI, 30_000 * MILLI);
    }

    @Override
    public boolean loses(long sentNanos) {
        return bad.covers(sentNanos) && random.nextInt(10) < 6;
    }

    @Override
    public long delayNanos(long sentNanos) {
        return bad.covers(sentNanos)
                ? Math.round(60 * MILLI * ExperimentConditions.exponential(random))
                : quiet.delayNanos(sentNanos);
    }
}
