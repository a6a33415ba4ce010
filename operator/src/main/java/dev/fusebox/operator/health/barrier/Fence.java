package dev.fusebox.operator.health.barrier;

import dev.fusebox.operator.roster.PodFact;
import java.util.Optional;

/** Answers until when the commands of a group may run. No call changes an answer. Times are monotonic. */
public interface Fence {
    /** Returns the time until which the pod's command may run. New evidence can move it either way. */
    long mayRunUntilNanos(String uid);

    /** Returns whether the pod may have started a command of whose end there is no proof. */
    boolean mayHaveStarted(String uid);

    /** Returns whether the pod's command must end by itself once the group goes on without it, or has ended. */
    boolean hasWitness(String uid);

    /** Returns whether every leader's barrier outlasts such a command, even if its pod is deleted by force now. */
    boolean coversForcedDeletion(String uid);

    /** Returns until when the program of a pod on a dead node may run, by the rule of remediation.forceDelete. */
    long onDeadNodeUntilNanos(PodFact pod, Silence silence);

    /**
     * What the probes of a quorum show of a pod that they cannot reach.
     *
     * @param toldNanos the latest time at which it can have learnt of its deletion; empty if it cannot know
     */
    record Silence(long confirmedNanos, Optional<Long> toldNanos) {}
}
