package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.barrier.Fence;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the reasons to leave a pod alone for now, although a {@link LostPodRule} calls it lost. They keep Fusebox from
 * removing a pod that still works, or from mistaking the operator's own outage for the pod's.
 */
final class LostPodGuards {
    /** When the operator hears no member for this long, the program would have timed out, so waiting gains nothing. */
    private static final long CUT_OFF_SECONDS = 600;

    private LostPodGuards() {}

    static List<Reason> against(LostPodRule.Candidate it, Ground ground) {
        Optional<Reason> ofEvidence = mayStillWork(it, ground)
                ? Optional.of(Reason.OPERATOR_MAY_BE_CUT_OFF)
                : missingEvidence(it, ground).filter(reason -> it.evictedFor().isEmpty());
        Optional<Reason> ofSave = Optional.of(Reason.WITHIN_FENCE_TIME).filter(reason -> mayStillSave(it, ground));
        return Stream.concat(ofEvidence.stream(), ofSave.stream()).toList();
    }

    /**
     * When the operator does not hear a pod, its command may run on, and a new pod would run the rank twice. Only a
     * witness rules that out: a member that has ended the epoch, so that the pod's command must end too. An eviction in
     * this epoch shows that some leader had a witness.
     */
    private static boolean mayStillWork(LostPodRule.Candidate it, Ground ground) {
        Observation seen = it.job().seen();
        PodFact pod = it.pod();
        boolean hadWitness = pod.ending()
                && it.job()
                        .recordedRemoval(pod)
                        .filter(id -> id.epoch() == seen.epoch().number())
                        .isPresent();
        return !seen.agents().isHeard(pod)
                && !seen.barrier().fence().hasWitness(pod.uid())
                && !hadWitness
                && !it.job().isPoweredOff(pod)
                && ground != Ground.UNKILLABLE;
    }

    private static Optional<Reason> missingEvidence(LostPodRule.Candidate it, Ground ground) {
        JobContact job = it.job();
        if (ground == Ground.DELETED_NODE || job.isPoweredOff(it.pod())) {
            return Optional.empty();
        }
        if (job.heard().isEmpty()
                && job.disconnectedSeconds(it.pod()) < CUT_OFF_SECONDS
                && (ground == Ground.SILENT_NODE ? mostNodesAreSilent(job.seen().nodes()) : job.hearsTooFew())) {
            return Optional.of(Reason.OPERATOR_MAY_BE_CUT_OFF);
        }
        if (it.nodeLease() == Lease.UNKNOWN) {
            return Optional.of(Reason.CHANNEL_UNKNOWN);
        }
        if (ground != Ground.NO_ANSWER) {
            return Optional.empty();
        }
        if (job.mostAreSilent() && job.heard().stream().anyMatch(job.silences()::isSilent)) {
            return Optional.of(Reason.SHARED_CAUSE);
        }
        return job.hasStayedSilent(it.pod()) && !isTurnOfItsPeer(it.pod(), job)
                ? Optional.empty()
                : Optional.of(Reason.PEERS_NOT_STABLE);
    }

    private static boolean mostNodesAreSilent(Nodes nodes) {
        long silent = nodes.all().stream()
                .filter(node -> nodes.lease(node.name()).isStale())
                .count();
        return 2 * silent > nodes.all().size();
    }

    /** When two pods fail each other's probes, either may be at fault, so the rank that was replaced less often goes first. */
    private static boolean isTurnOfItsPeer(PodFact pod, JobContact job) {
        return job.heard().size() == 2
                && job.heard().contains(pod)
                && job.heard().stream()
                        .filter(other -> job.silences().isSilent(other) && job.waitsFor(other) && !other.excluded())
                        .anyMatch(other -> job.nextRound(other) < job.nextRound(pod));
    }

    /**
     * While the command of a terminating pod may run, the pod is not deleted by force. If the operator hears the pod,
     * that would cut its save short. If it does not, a new leader might miss the command, unless the status covers it.
     */
    private static boolean mayStillSave(LostPodRule.Candidate it, Ground ground) {
        Observation seen = it.job().seen();
        PodFact pod = it.pod();
        Fence fence = seen.barrier().fence();
        return pod.ending()
                && ground != Ground.UNKILLABLE
                && seen.nowNanos() < fence.mayRunUntilNanos(pod.uid())
                && (seen.agents().isHeard(pod)
                        || (!it.job().isPoweredOff(pod) && !fence.coversForcedDeletion(pod.uid())));
    }
}
