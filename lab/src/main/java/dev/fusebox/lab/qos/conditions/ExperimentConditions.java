package dev.fusebox.lab.qos.conditions;

import dev.fusebox.core.time.Nanos;
import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;

/** The conditions of an experiment: how punctual a sender is, and how a link loses and delays heartbeats. */
public enum ExperimentConditions {
    QUIET("quiet", "Quiet LAN: jitter of 5 %, a delay of 0.3 ms, once in 2000 some milliseconds more"),
    LOSSY("lossy", "Lossy: the quiet LAN, and 10 % of the heartbeats lost, each for itself"),
    BURSTY("bursty", "Bursty: each half minute some 1.5 s in which 60 % are lost and the rest is 60 ms late"),
    PAUSES("pauses", "GC pauses: the sender stands still each 15 s, for 120 ms on average and up to 2 s"),
    THROTTLED("throttled", "Throttled: for 10 of 30 s the sender waits for its CPU share, whole periods of 100 ms"),
    OUTAGE("outage", "One long outage: the quiet LAN, and in the middle the sender stands still for 60 s");

    /** The length of the outage. A suspicion during the outage is correct. */
    public static final long OUTAGE_NANOS = Nanos.ofMillis(60_000);

    private static final long THROTTLE_CYCLE_NANOS = Nanos.ofMillis(30_000);
    private static final long PERIOD_NANOS = Nanos.ofMillis(100);

    /** How long a throttled process runs before its CPU quota is used up. */
    private static final long SHARE_NANOS = Nanos.ofMillis(5);

    private static final double JITTER = 0.05;
    private static final double MILLI = 1e6;

    private final String key;
    private final String title;

    ExperimentConditions(String key, String title) {
        this.key = key;
        this.title = title;
    }

    /** Returns the name in output files. */
    public String key() {
        return key;
    }

    /** Returns the display title. */
    public String title() {
        return title;
    }

    /** Returns the periods in which the subject is really down, in a run of this length. */
    public List<TimeSpan> down(long durationNanos) {
        long middle = durationNanos / 2;
        return this == OUTAGE ? List.of(new TimeSpan(middle, middle + OUTAGE_NANOS)) : List.of();
    }

    /** Returns a send schedule: a fixed delay with jitter, as in the protocol, disturbed by these conditions. */
    public SendSchedule ticks(long intervalNanos, long durationNanos, RandomGenerator random) {
        SendSchedule steady = last -> last + Math.round(intervalNanos * (1 + JITTER * (2 * random.nextDouble() - 1)));
        return switch (this) {
            case QUIET, LOSSY, BURSTY -> steady;
            case PAUSES -> pauses(random).disturb(steady);
            case THROTTLED -> {
                long phase = random.nextLong(THROTTLE_CYCLE_NANOS);
                yield last -> throttled(steady.next(last), phase, random);
            }
            case OUTAGE -> last -> outside(steady.next(last), down(durationNanos));
        };
    }

    /** Creates an independent link. */
    public Link link(RandomGenerator random) {
        return switch (this) {
            case QUIET, PAUSES, THROTTLED, OUTAGE -> new QuietLink(random);
            case LOSSY -> new LossyLink(random);
            case BURSTY -> new BurstyLink(random);
        };
    }

    /**
     * Returns the periods in which a whole process is stalled and neither sends, receives nor runs timers. This is the
     * counterpart of {@link #ticks}, which models only sending. Excludes the outage, which affects only one member.
     */
    public List<TimeSpan> stalls(long durationNanos, RandomGenerator random) {
        return switch (this) {
            case QUIET, LOSSY, BURSTY, OUTAGE -> List.of();
            case PAUSES -> pauses(random).upTo(durationNanos);
            case THROTTLED -> waits(durationNanos, random);
        };
    }

    private static ProcessPauses pauses(RandomGenerator random) {
        return new ProcessPauses(random, 15_000 * MILLI, 120 * MILLI, 2_000 * MILLI);
    }

    /**
     * Returns the waits of a throttled process, which runs briefly per period and misses half the periods at random.
     */
    private static List<TimeSpan> waits(long durationNanos, RandomGenerator random) {
        List<TimeSpan> waits = new ArrayList<>();
        long phase = random.nextLong(THROTTLE_CYCLE_NANOS);
        for (long window = -phase; window < durationNanos; window += THROTTLE_CYCLE_NANOS) {
            long at = Math.max(0, window);
            while (at < window + THROTTLE_CYCLE_NANOS / 3) {
                long until = nextShare(at, random);
                waits.add(new TimeSpan(at, until));
                at = until + SHARE_NANOS;
            }
        }
        return waits;
    }

    /**
     * Delays a tick during 10 s of every 30 s: to the end of the period, and by each further period with probability
     * 1/2.
     */
    private static long throttled(long due, long phase, RandomGenerator random) {
        return (due + phase) % THROTTLE_CYCLE_NANOS < THROTTLE_CYCLE_NANOS / 3 ? nextShare(due, random) : due;
    }

    private static long nextShare(long nanos, RandomGenerator random) {
        long at = nanos - nanos % PERIOD_NANOS + PERIOD_NANOS;
        while (random.nextBoolean()) {
            at += PERIOD_NANOS;
        }
        return at;
    }

    private static long outside(long due, List<TimeSpan> down) {
        return down.stream()
                .filter(s -> s.contains(due))
                .findFirst()
                .map(TimeSpan::endNanos)
                .orElse(due);
    }

    static double exponential(RandomGenerator random) {
        return -Math.log(1 - random.nextDouble());
    }
}
