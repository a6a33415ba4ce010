package dev.fusebox.world.twin;

import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.SimOwner;
import java.util.EnumSet;
import java.util.List;

/** Workloads as people write them. */
enum Manifest {
    SAMPLE_JOB_SET(SimOwner.JOB_SET, FailurePolicy.RECOMMENDED_JOB_SET),
    RESTARTING_JOB_SET(SimOwner.RESTARTING_JOB_SET, new FailurePolicy(false, 0, false, false, 3)),
    JOB_SET_WITH_ONE_RESTART(SimOwner.RESTARTING_JOB_SET, new FailurePolicy(false, 0, false, false, 1)),
    SAMPLE_JOB(SimOwner.JOB, FailurePolicy.RECOMMENDED_JOB),
    DEFAULT_JOB(SimOwner.JOB, new FailurePolicy(false, 6, false, false, 0)),
    JOB_WITHOUT_RETRY(SimOwner.JOB, new FailurePolicy(false, 0, false, false, 0)),
    JOB_ON_FAILURE(SimOwner.JOB, new FailurePolicy(true, 6, false, false, 0)),
    PYTORCH_JOB(SimOwner.PYTORCH_JOB),
    STATEFUL_SET(SimOwner.STATEFUL_SET),
    LEADER_WORKER_SET(SimOwner.LEADER_WORKER_SET),
    JOB_SET_WITHOUT_RESTART(SimOwner.RESTARTING_JOB_SET, new FailurePolicy(false, 0, false, false, 0)),
    JOB_THAT_RETRIES_ONLY_DISRUPTIONS(SimOwner.JOB, new FailurePolicy(false, 0, false, true, 0));

    /** Returns those among which a seed draws. The others occur in stories, and on request. */
    static List<Manifest> drawn() {
        return List.copyOf(EnumSet.range(SAMPLE_JOB_SET, LEADER_WORKER_SET));
    }

    final SimOwner owner;

    @SuppressWarnings("ImmutableEnumChecker") // A record of primitives.
    final FailurePolicy policy;

    Manifest(SimOwner owner) {
        this(owner, FailurePolicy.unlimited(owner));
    }

    Manifest(SimOwner owner, FailurePolicy policy) {
        this.owner = owner;
        this.policy = policy;
    }

    boolean allowsRetry() {
        return !owner.isJob() || policy.backoffLimit() > 0 || policy.maxRestarts() > 0;
    }
}
