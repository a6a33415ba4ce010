package dev.fusebox.world.cluster;

import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * A fault with which a node still works. The slowest node sets the pace of its job.
 *
 * @param size by how much each step gets longer: 0.25 for a quarter. A link that computation hides has 0
 */
public record Slowness(Cause cause, double size) {
    private static final double HARMLESS_SHARE = 0.15;
    private static final double SMALLEST = 0.02;

    /** Greyhound (arXiv 2410.12588) saw about this for a hot GPU and for congestion. */
    private static final double MEDIAN = 0.25;

    /** ByteDance's jobs with a bad worker took three times as long (arXiv 2505.05713). */
    private static final double LARGEST = 2;

    /** What is wrong, which decides what a pod can see of it. */
    public enum Cause {
        /** A GPU has fewer PCIe lanes, which sysfs shows. */
        PCIE_WIDTH,

        /** A port has a lower rate, which sysfs shows. */
        PORT_RATE,

        /** A GPU throttles. Under NCCL all ranks wait alike, so nothing points to the node. */
        HEAT,

        /** The GPUs of the node exchange data slowly. Nothing points to the node either. */
        P2P,

        /** Another process takes the CPUs, so the rank spends more time outside collectives. */
        CPU;

        public boolean isOfLink() {
            return this == PCIE_WIDTH || this == PORT_RATE;
        }
    }

    /** Draws a cause in the shares of the 41 slow faults of InfiniteHBD's trace, and a size. */
    public static Slowness draw(RandomGenerator random) {
        int one = random.nextInt(41);
        return draw(
                one < 26 ? Cause.PCIE_WIDTH : one < 36 ? Cause.PORT_RATE : one < 38 ? Cause.HEAT : Cause.P2P, random);
    }

    /** Draws a size that is 0, or log-uniform on either side of the median. */
    public static Slowness draw(Cause cause, RandomGenerator random) {
        double share = random.nextDouble();
        if (share < HARMLESS_SHARE) {
            return new Slowness(cause, 0);
        }
        double ratio = share < 0.5
                ? Math.pow(SMALLEST / MEDIAN, (0.5 - share) / (0.5 - HARMLESS_SHARE))
                : Math.pow(LARGEST / MEDIAN, (share - 0.5) / 0.5);
        return new Slowness(cause, MEDIAN * ratio);
    }

    @Override
    public String toString() {
        return String.format(Locale.ROOT, "%s +%.0f %%", cause, 100 * size);
    }
}
