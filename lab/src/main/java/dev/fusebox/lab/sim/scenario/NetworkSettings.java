package dev.fusebox.lab.sim.scenario;

/**
 * How links behave without faults.
 *
 * @param delayNanos the minimum one-way delay
 * @param jitterNanos the maximum extra delay, uniformly distributed
 * @param loss the probability that a message, or the segment that carries it, is lost
 * @param duplicate the probability that a datagram arrives twice
 * @param reorder the probability that a datagram is overtaken
 */
public record NetworkSettings(
        long delayNanos, long jitterNanos, double loss, double duplicate, double reorder, Links links) {
    /** A quiet LAN with streams, as real agents use. */
    public static final NetworkSettings DEFAULTS = new NetworkSettings(500_000, 200_000, 0, 0, 0, Links.STREAM);

    /** How a link handles loss. */
    public enum Links {
        /** A lost message never arrives. */
        DATAGRAM,
        /** A lost message blocks later ones until it is retransmitted, as in TCP. */
        STREAM
    }
}
