package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import java.util.Optional;

/**
 * Answers until when a pod's command may still run, even if the pod cannot be reached. The operator asks before it
 * restarts a job or deletes a pod by force, because an old process and its replacement can overwrite each other's
 * checkpoints.
 *
 * <p>An answer is possible because the supervisor kills the command by itself when its pod loses contact with the other
 * members. It does so within a known time, the sum of the timeout for detecting that loss and the command's grace
 * period. docs/develop/fence.md has the details. The methods only read, and times are monotonic.
 */
public interface Fence {
    /** Returns the time until which the pod's command may run. New evidence can move it either way. */
    long mayRunUntilNanos(String uid);

    /** Returns whether the pod may have started a command of whose end there is no proof. */
    boolean mayHaveStarted(String uid);

    /**
     * Returns whether the pod's command may have stepped aside by itself, or may yet do so, because no leader is known
     * to have heard the pod. Such a command holds no lease, so only its kubelet can end it.
     */
    boolean mayStartAlone(PodFact pod);

    /**
     * Returns whether the pod's command may run without a lease: it {@linkplain #mayStartAlone may start alone}, or its
     * container has restarted, and no witness shows that the members of its epoch have not agreed to step aside.
     */
    boolean mayRunAside(PodFact pod);

    /**
     * Returns whether the pod's command is certain to end by itself once the job stops, or goes on without the pod.
     * That takes a witness: a member that is in contact with the operator, and whose silence would make the pod end its
     * command. Without one, the pods may be cut off from the operator together, and still be working.
     */
    boolean hasWitness(String uid);

    /**
     * Returns whether the pod can be deleted by force now without hiding a running command: this leader of the
     * operator, and any later one, would still delay the job's restart until the command has ended.
     */
    boolean coversForcedDeletion(String uid);

    /**
     * Returns until when the process of a pod on a dead node may run, for {@code remediation.forceDelete}. This needs
     * no witness, because a user who sets that field accepts the risk of an overlap.
     */
    long onDeadNodeUntilNanos(PodFact pod, Silence silence);

    /**
     * What is known of a pod that the other members cannot reach.
     *
     * @param confirmedNanos when enough members had tried to reach the pod, and failed
     * @param toldNanos the latest time at which the pod can have learnt of its deletion; empty if it cannot know
     */
    record Silence(long confirmedNanos, Optional<Long> toldNanos) {}
}
