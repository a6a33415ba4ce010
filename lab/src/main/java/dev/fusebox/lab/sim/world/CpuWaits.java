package dev.fusebox.lab.sim.world;

import dev.fusebox.lab.sim.engine.RandomPurpose;
import dev.fusebox.lab.sim.engine.RandomStream;

/**
 * How long a process on a busy node waits for a processor each time it wakes up. The distribution is that of agents' event loops beside
 * other pods that use up the processors of their nodes. A node has busy seconds and quiet ones, which all on it share: the place of a
 * wait within the distribution is drawn half for the node's second, half for itself, so that the longest waits come together. A larger
 * draw never makes a shorter wait.
 */
final class CpuWaits {
    private static final double MILLISECOND = 1e6;

    /** Waits that half, one in ten, in a hundred, in a thousand and in ten thousand of the wake-ups exceed; the last is the longest. */
    private static final double[] EXCEEDED_MILLISECONDS = {2, 14, 99, 272, 789};

    private static final long SECOND = 1_000_000_000L;

    private final long seed;
    private final int nodes;
    private final RandomStream[] own;

    /** For so many members, dealt out over the nodes round robin. */
    CpuWaits(long seed, int members, int nodes) {
        this.seed = seed;
        this.nodes = nodes;
        this.own = new RandomStream[members];
        for (int i = 0; i < members; i++) {
            own[i] = new RandomStream(seed, i, RandomPurpose.PROCESSOR);
        }
    }

    /** How long that member waits if it wakes up now. */
    long nextNanos(int member, double scale, long nowNanos) {
        long second = RandomStream.pair(member % nodes, (int) (nowNanos / SECOND));
        double shared = new RandomStream(seed, second, RandomPurpose.BUSY_SECOND).nextDouble();
        return Math.round(scale * millis(exceeding(shared, own[member].nextDouble())) * MILLISECOND);
    }

    /** The share of waits that are longer: the distribution of the mean of two even draws is a triangle. */
    static double exceeding(double shared, double own) {
        double mean = (shared + own) / 2;
        return mean < 0.5 ? 1 - 2 * mean * mean : 2 * (1 - mean) * (1 - mean);
    }

    /** The wait that this share of all waits exceeds: between the measured points its logarithm grows evenly with that of the share. */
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
