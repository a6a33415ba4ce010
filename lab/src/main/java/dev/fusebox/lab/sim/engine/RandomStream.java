package dev.fusebox.lab.sim.engine;

import java.util.random.RandomGenerator;

/**
 * One stream of random numbers: SplitMix64 (Steele, Lea, Flood: Fast splittable pseudorandom number generators, OOPSLA
 * 2014), seeded with a hash of (seed, entity, purpose), so that one more draw in one stream shifts no other. Not
 * thread-safe.
 */
public final class RandomStream implements RandomGenerator {
    private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

    private long state;

    /**
     * Creates the stream for an entity and a purpose.
     *
     * @param entity a member's index, or a {@link #pair} of two
     */
    public RandomStream(long seed, long entity, RandomPurpose purpose) {
        this.state = mix(mix(mix(seed + GOLDEN_GAMMA) ^ entity) + purpose.ordinal() * GOLDEN_GAMMA);
    }

    /** Returns the entity number of an ordered pair of members. */
    public static long pair(int from, int to) {
        return ((long) from + 1) << 32 | (to + 1);
    }

    @Override
    public long nextLong() {
        state += GOLDEN_GAMMA;
        return mix(state);
    }

    /** Returns a number in [0, 1). */
    @Override
    public double nextDouble() {
        return (nextLong() >>> 11) * 0x1.0p-53;
    }

    /** Returns a duration from 0 up to, but excluding, the bound; 0 if the bound is 0. */
    public long upTo(long boundNanos) {
        return (long) (nextDouble() * boundNanos);
    }

    /** Returns true with the given probability. Draws no number if the probability is 0 or 1. */
    public boolean happens(double probability) {
        return probability > 0 && (probability >= 1 || nextDouble() < probability);
    }

    /** Mixes the bits of a 64-bit value, deterministically. */
    public static long mix(long value) {
        long z = value;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }
}
