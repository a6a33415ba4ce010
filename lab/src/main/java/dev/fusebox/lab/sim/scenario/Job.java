package dev.fusebox.lab.sim.scenario;

import java.util.List;
import java.util.Optional;

/**
 * An application that works in steps, run by the initial members. It starts again with each epoch.
 *
 * @param stepNanos how long a member computes in each step, give or take a tenth
 * @param ranks if present, the members run processes with probes, and show no TCP traffic
 */
public record Job(Pattern pattern, long stepNanos, List<Pause> pauses, Optional<Ranks> ranks) {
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
     * @param process which process of each member pauses, in a job with ranks
     * @param silent whether that process shows no sign of life. A silent pause that a burn cuts short comes again.
     */
    public record Pause(long atNanos, List<Integer> members, long forNanos, int process, Cause cause, boolean silent) {
        /** Longer than any scenario, and small enough to be added up for all members. */
        public static final long FOREVER = 1L << 52;
    }

    /**
     * The processes of a job with data, tensor and pipeline parallelism.
     *
     * @param tensor the size of a tensor group
     * @param queue by how many operations a CPU can run ahead of its device
     * @param sideGroupNanos the interval of another thread's collective in a group of its own; 0 for none
     */
    public record Ranks(int perMember, int tensor, int stages, int queue, long sideGroupNanos) {}

    /** Why a rank pauses. */
    public enum Cause {
        CODE,
        STOPPED,
        INTERPRETER_LOCK,
        /** As {@link #CODE}, with a receive that the rank has posted in advance. */
        OPEN_OPERATION,
        OTHER_COLLECTIVE,
        SKIPPED_COLLECTIVE,
        KERNEL,
        /** An operation of the rank does not end: for that rank alone, or for its whole group. */
        LINK
    }
}
