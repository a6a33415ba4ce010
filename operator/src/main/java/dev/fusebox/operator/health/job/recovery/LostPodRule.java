package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.proto.v1.Fate;
import java.util.Optional;

/**
 * Decides which pods of a job are <em>lost</em>: the job waits for them, and they will not come back by themselves. A
 * lost pod is evicted, and then deleted by force if it does not terminate, so that its controller creates a new one.
 * Each constant is one rule (row) of the {@link RecoveryTable}, and for each pod the first that matches wins.
 * {@link LostPodGuards} delay the replacement while the evidence is incomplete.
 *
 * <p>An epoch begins only when all commands of the last one have ended. Each pod's agent reports to the operator and
 * probes the other pods, its peers.
 */
enum LostPodRule implements Rule<LostPodRule.Candidate, LostPodRule.Loss> {
    /**
     * The pod's Node object is deleted, so the pod is replaced. Otherwise the job would wait until Kubernetes collects
     * the pod, although no kubelet is left to restart or end it.
     */
    DELETED_NODE {
        @Override
        public Optional<Loss> match(Candidate it) {
            return lostIf(it.holdsUpJob() && it.job.hasLostItsNodeObject(it.pod), Ground.DELETED_NODE);
        }
    },

    /**
     * The pod's command has survived SIGKILL, as in a hung driver, so the pod is replaced. Otherwise the next epoch
     * would wait for that command for ever.
     */
    UNKILLABLE_COMMAND {
        @Override
        public Optional<Loss> match(Candidate it) {
            boolean nodeAnswers = it.job.seen().agents().isHeard(it.pod) || it.nodeLease() == Lease.FRESH;
            return lostIf(it.isUnkillable() && nodeAnswers, Ground.UNKILLABLE);
        }
    },

    /**
     * The pod's node does not renew its Lease, so the pod is replaced. Otherwise it would terminate for ever, because
     * only its kubelet can confirm its end, and most controllers create no successor before that.
     */
    SILENT_NODE {
        @Override
        public Optional<Loss> match(Candidate it) {
            return lostIf(it.holdsUpJob() && it.nodeLease().isStale(), Ground.SILENT_NODE);
        }
    },

    /**
     * The pod terminates after it was evicted as lost, so it stays lost for the same reason. Otherwise it would never
     * be deleted by force, because the evidence goes away: the peers' finding that it has failed is dropped at the
     * eviction, and its controller may delete the peers that probed it.
     */
    EVICTED_POD_STAYS {
        @Override
        public Optional<Loss> match(Candidate it) {
            return it.evictedFor.map(ground -> new Loss(this, ground));
        }
    },

    /**
     * The pod does not answer its peers' probes, although its node is alive, so it is replaced. Otherwise the job would
     * wait for a frozen or cut-off pod that looks healthy to Kubernetes. A server without {@code fusebox-run} must also
     * be {@linkplain ServerWatch held out}, because only its agent may be silent.
     */
    NO_ANSWER {
        @Override
        public Optional<Loss> match(Candidate it) {
            boolean silent = !it.mayBeStarting() && it.job.silences().isSilent(it.pod);
            return lostIf(it.holdsUpJob() && silent && !it.job.server().mayServe(), Ground.NO_ANSWER);
        }
    },

    /**
     * The pod has not reached the operator for 30 s while the job is down, so it is replaced. Otherwise the job would
     * wait for a pod that answers its peers, but cannot learn from the operator that the next epoch begins. A server
     * without {@code fusebox-run} needs no epoch, so it stays. So does a pod whose command
     * {@linkplain ObstacleRule#MEMBER_WITHOUT_OPERATOR starts by itself}, because its successor would often land on the
     * same node.
     */
    NO_OPERATOR {
        @Override
        public Optional<Loss> match(Candidate it) {
            boolean disconnected = it.pod.live() && it.job.disconnectedSeconds(it.pod) >= DISCONNECTED_SECONDS;
            return lostIf(disconnected && !it.mayBeStarting() && needsEpoch(it), Ground.NO_OPERATOR);
        }

        private static boolean needsEpoch(Candidate it) {
            Observation seen = it.job.seen();
            boolean startsByItself = seen.barrier().fence().mayStartAlone(it.pod)
                    && seen.commands().allStartAlone();
            return !it.job.server().isServer() && !startsByItself;
        }
    };

    /** Agents reach a new leader of the operator within this time. */
    private static final long DISCONNECTED_SECONDS = 30;

    /**
     * A kubelet reports a deleted pod's end only after it has also removed the pod's network, which can take a busy
     * node more than 30 s. It gives up a call to its runtime after this time, so only a longer wait shows a fault.
     */
    private static final long KILL_SECONDS = 120;

    /**
     * A new pod's agent gets this long to start. The pod's command waits no longer for it, so a slower agent is of no
     * use.
     */
    private static final long START_SECONDS = 300;

    /** When the previous pod was lost on the same node, the new pod gets only this long to start its agent. */
    private static final long SHORT_START_SECONDS = 120;

    /** The finding that a pod is lost. */
    record Loss(Rule<?, ?> rule, Ground ground) {}

    /**
     * A pod that may be lost.
     *
     * @param evictedFor why it was lost, if it has been evicted for that and now terminates
     */
    record Candidate(PodFact pod, JobContact job, Optional<Ground> evictedFor) {

        /**
         * Returns whether the pod can be evicted or deleted. When it already terminates, only a deletion by force is
         * left. That is safe only if its command has never started, if it is a server's, or if its supervisor will end
         * the command. Under {@code spec.fate: None}, a failure is only reported, and no command is ended.
         */
        boolean canBeRemoved() {
            boolean neverStarted =
                    !pod.running() && !pod.command().running() && !pod.command().terminated();
            return !pod.ending()
                    || neverStarted
                    || job.server().isServer()
                    || (job.seen().commands().isSupervised(pod)
                            && job.seen().spec().fate() != Fate.NONE);
        }

        boolean holdsUpJob() {
            return isUnkillable() || job.waitsFor(pod);
        }

        /**
         * Returns whether the command still runs although it should have been killed, either by the kubelet at the end
         * of the pod's grace period or by its supervisor after the end of the epoch.
         */
        boolean isUnkillable() {
            boolean outlivesItsDeletion = pod.command().running()
                    && pod.command().deletion().stream()
                            .anyMatch(deletion -> job.seen()
                                    .wall()
                                    .isAfter(deletion.deadline().plusSeconds(KILL_SECONDS)));
            return outlivesItsDeletion || job.seen().barrier().unkillable().contains(pod.name());
        }

        /**
         * Returns whether the pod may not answer only because its agent is still starting. A pod is Running before
         * that, so the start is proved only by a connection to this leader of the operator, or by peers that have
         * watched the pod and declared it failed. Without such proof, the pod counts as starting only until it has been
         * silent or disconnected for {@link #START_SECONDS} or {@link #SHORT_START_SECONDS}.
         */
        boolean mayBeStarting() {
            Observation seen = job.seen();
            boolean followsLostPod = job.attempts().entries().stream()
                    .map(Attempts.Entry::attempt)
                    .anyMatch(last -> last.end() == Attempt.End.UNANSWERED
                            && last.epoch() == seen.epoch().number()
                            && last.isOn(pod.node()));
            long absentSeconds =
                    Math.max(job.silences().silentSeconds(pod, seen.nowNanos()), job.disconnectedSeconds(pod));
            return !seen.agents().hasConnected(pod)
                    && job.verdicts().cases().stream()
                            .noneMatch(open -> open.uid().equals(pod.uid()))
                    && absentSeconds < (followsLostPod ? SHORT_START_SECONDS : START_SECONDS);
        }

        Lease nodeLease() {
            return job.seen().nodes().lease(pod.node());
        }
    }

    Optional<Loss> lostIf(boolean matches, Ground ground) {
        return matches ? Optional.of(new Loss(this, ground)) : Optional.empty();
    }
}
