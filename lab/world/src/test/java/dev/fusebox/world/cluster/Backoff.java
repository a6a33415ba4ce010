package dev.fusebox.world.cluster;

/** The doubling delay of {@code run/internal/backoff}, with its jitter of 20 %. */
final class Backoff {
    private final World world;
    private final double firstSeconds;
    private final double longestSeconds;
    private double seconds;

    Backoff(World world, double firstSeconds, double longestSeconds) {
        this.world = world;
        this.firstSeconds = firstSeconds;
        this.longestSeconds = longestSeconds;
        this.seconds = firstSeconds;
    }

    long nextNanos() {
        long nanos = World.nanos(seconds * world.random.nextDouble(0.8, 1.2));
        seconds = Math.min(longestSeconds, 2 * seconds);
        return nanos;
    }

    void reset() {
        seconds = firstSeconds;
    }
}
