package dev.fusebox.lab.sim.world;

import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;

/**
 * Draws how long a process on a busy node waits for the CPU at each wake-up. The distribution was measured on agents'
 * event loops next to pods that saturate the node's CPUs. All members on a node share its busy and quiet seconds: a
 * wait's quantile is drawn half per node and second, and half per wait, so that the longest waits coincide. A larger
 * draw never gives a shorter wait.
 */
final class CpuWaits {
    private static final double MILLISECOND = 1e6;

    /** The p50, p90, p99, p99.9 and p99.99 of the waits. The last one is also the maximum. */
    private static final double[] EXCEEDED_MILLISECONDS = {2, 14, 99, 272, 789};

    private static final long SECOND = 1_000_000_000L;

    private final long seed;
    private final int nodes;
    private final RandomStream[] own;

    /** Creates the generator for members that are assigned to the nodes round robin. */
    CpuWaits(long seed, int members, int nodes) {
        this.seed = seed;
        this.nodes = nodes;
        this.own = new RandomStream[members];
        for (int i = 0; i < members; i++) {
            own[i] = new RandomStream(seed, i, RandomPurpose.PROCESSOR);
        }
    }

    /** Draws the wait of a member that wakes up now. */
    long nextNanos(int member, double scale, long nowNanos) {
        long second = RandomStream.pair(member % nodes, (int) (nowNanos / SECOND));
        double shared = new RandomStream(seed, second, RandomPurpose.BUSY_SECOND).nextDouble();
        return Math.round(scale * millis(exceeding(shared, own[member].nextDouble())) * MILLISECOND);
    }

    /** Returns the share of waits that are longer. The mean of two uniform draws has a triangular distribution. */
    static double exceeding(double shared, double own) {
        double mean = (shared + own) / 2;
        return mean < 0.5 ? 1 - 2 * mean * mean : 2 * (1 - mean) * (1 - mean);
    }

    /** Returns the wait that this share of all waits exceeds, interpolated log-log between the measured points. */
    static double millis(double share) {
        if (share >= 0.5) {
            return EXCEEDED_MILLISECONDS[0] * 2 * (1 - share);
        }
        double decades = -Math.log10(share);
        int last = EXCEEDED_MILLISECONDS.length - 1;
        if (decades >= last) {
            return EXCEEDED_MILLISECONDS[last];
        }
        int below = (int) decades;
        double from = below == 0 ? -Math.log10(0.5) : below;
        double part = (decades - from) / (below + 1 - from);
        return EXCEEDED_MILLISECONDS[below]
                * Math.pow(EXCEEDED_MILLISECONDS[below + 1] / EXCEEDED_MILLISECONDS[below], part);
    }
}
