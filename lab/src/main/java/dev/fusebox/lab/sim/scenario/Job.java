package dev.fusebox.lab.sim.scenario;

import java.util.List;

/**
 * An application that works in steps, run by the initial members. It starts again with each epoch.
 *
 * @param stepNanos how long a member computes in each step, give or take a tenth
 */
public record Job(Pattern pattern, long stepNanos, List<Pause> pauses) {
    public Job {
        pauses = List.copyOf(pauses);
    }

    /** How the members exchange data in a step. */
    public enum Pattern {
        /** A ring in which each member announces itself to both neighbours. */
        ALL_REDUCE,
        /** Forwards from m0 to the last member, and back. */
        PIPELINE,
        /** m0 waits for all others, then answers them. */
        SERVER
    }

    /**
     * Extra time that these members take in their first step after {@code atNanos}.
     *
     * @param forNanos {@link #FOREVER} for a hang
     */
    public record Pause(long atNanos, List<Integer> members, long forNanos) {
        /** Longer than any scenario, and small enough to be added up for all members. */
        public static final long FOREVER = 1L << 52;
    }
}
