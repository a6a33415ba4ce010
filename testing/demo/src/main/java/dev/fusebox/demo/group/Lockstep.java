package dev.fusebox.demo.group;

import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Stands in for a job's all-reduce and checkpoints: a step begins when all ranks have ended the one before, and a new
 * epoch resumes after the last checkpoint. Thread-safe.
 */
final class Lockstep {
    private static final int STEPS_PER_CHECKPOINT = 10;

    private final Set<Integer> arrived = new HashSet<>();
    private long epoch;
    private long completed;

    /** Returns the step that the rank may compute; empty while it waits for the others. */
    synchronized OptionalLong next(int rank, long ranksEpoch) {
        if (ranksEpoch > epoch) {
            epoch = ranksEpoch;
            completed -= completed % STEPS_PER_CHECKPOINT;
            arrived.clear();
        }
        return ranksEpoch < epoch || arrived.contains(rank) ? OptionalLong.empty() : OptionalLong.of(completed + 1);
    }

    synchronized void arrive(int rank, long ranksEpoch) {
        if (ranksEpoch == epoch && arrived.add(rank) && arrived.size() == Manifests.MEMBERS) {
            completed++;
            arrived.clear();
        }
    }
}
