package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Finds the reasons not to replace a pod yet, although a {@link LostPodRule} calls it lost: it holds up its job, and
 * seems not to come back. They keep Fusebox from removing a pod that still works, or from mistaking the operator's own
 * outage for the pod's.
 *
 * <p>The operator <em>hears</em> a pod if its agent reports. A pod is <em>silent</em> if the job's other pods fail to
 * reach it with probes.
 */
final class LostPodGuards {
    /**
     * When the operator hears no pod of a job, it may be cut off itself, so it waits this long before it replaces one.
     * By then the program would have timed out, so a longer wait gains nothing.
     */
    private static final long CUT_OFF_SECONDS = 600;

    /** A new pod that does not reach the operator waits at least this long before it starts its command by itself. */
    private static final long SUCCESSOR_WAIT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private LostPodGuards() {}

    /**
     * Returns the reasons to leave the pod for now; {@code ground} is why it counts as lost. When the pod has already
     * been evicted as lost, {@link #missingEvidence} no longer applies, because the evidence goes away with the
     * eviction.
     */
    static List<Reason> against(LostPodRule.Candidate it, Ground ground) {
        Optional<Reason> ofEvidence = mayStillWork(it, ground)
                ? Optional.of(Reason.OPERATOR_MAY_BE_CUT_OFF)
                : missingEvidence(it, ground).filter(reason -> it.evictedFor().isEmpty());
        Optional<Reason> ofSave = Optional.of(Reason.WITHIN_FENCE_TIME)
                .filter(reason -> mayStillSave(it, ground) || outlastsWaitOfSuccessor(it, ground));
        Optional<Reason> ofAside = Optional.of(Reason.MAY_RUN_UNPROTECTED).filter(reason -> mayRunUnprotected(it));
        return Stream.of(ofAside, ofEvidence, ofSave, ofServer(it, ground))
                .flatMap(Optional::stream)
                .toList();
    }

    /**
     * Returns why a server's silent pod stays on its live node. Once it terminates, it is left to its kubelet, because
     * after a deletion by force the next pod would get devices that the old server still holds.
     */
    private static Optional<Reason> ofServer(LostPodRule.Candidate it, Ground ground) {
        ServerWatch server = it.job().server();
        if (ground != Ground.NO_ANSWER || !server.isServer()) {
            return Optional.empty();
        }
        return it.pod().ending()
                ? Optional.of(Reason.WITHIN_FENCE_TIME)
                : Optional.of(Reason.WITHIN_LOAD_TIME)
                        .filter(reason -> server.isWithinLoadTime(it.job().seen()));
    }

    /**
     * Returns whether the pod stays because its command may run without a supervisor. No lease ends such a command, so
     * the pod is never deleted by force, and is evicted only if its kubelet can end it. It is also evicted only while
     * another command waits for it, because otherwise the job may be working unprotected.
     */
    private static boolean mayRunUnprotected(LostPodRule.Candidate it) {
        Observation seen = it.job().seen();
        return seen.barrier().fence().mayRunAside(it.pod())
                && (it.pod().ending()
                        || it.nodeLease() != Lease.FRESH
                        || seen.livePods().stream().noneMatch(seen.commands()::waits));
    }

    /**
     * Returns whether the pod's successor could start by itself while this pod's command still runs, which takes a
     * detection timeout above that of any built-in profile. Without a known end, {@link #mayStillWork} decides.
     */
    private static boolean outlastsWaitOfSuccessor(LostPodRule.Candidate it, Ground ground) {
        Observation seen = it.job().seen();
        PodFact pod = it.pod();
        long untilNanos = seen.barrier().fence().mayRunUntilNanos(pod.uid());
        return pod.command().wrapped().filter(WrappedCommand::startsAlone).isPresent()
                && ground != Ground.UNKILLABLE
                && !seen.agents().isHeard(pod)
                && !it.job().isPoweredOff(pod)
                && untilNanos != Long.MAX_VALUE
                && untilNanos > seen.nowNanos() + SUCCESSOR_WAIT_NANOS;
    }

    /**
     * Returns whether the pod may still be working. When the operator does not hear a pod, its command may run on, and
     * a new pod would do the same work beside it and could overwrite its checkpoints. A witness rules that out: a pod
     * that the operator hears, and that the lost pod expects to keep hearing. When the witness ends the epoch, the lost
     * pod learns of that or stops hearing it, and either way ends its own command. An eviction in this epoch shows that
     * this or an earlier leader of the operator had a witness. No witness is needed when the node is powered off, or
     * the command has already been sent SIGKILL.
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
                && !holdsUpWaitingPods(pod, seen)
                && !it.job().isPoweredOff(pod)
                && ground != Ground.UNKILLABLE;
    }

    /** Returns whether the job cannot be working without the pods that wait, and only its kubelet may end this pod. */
    private static boolean holdsUpWaitingPods(PodFact pod, Observation seen) {
        return seen.barrier().fence().mayRunAside(pod)
                && seen.livePods().stream()
                                .filter(other -> !seen.commands().waits(other))
                                .count()
                        < seen.pods().minMembers();
    }

    /**
     * Returns why the fault may not be the pod's own. A deleted or powered-off node needs no further evidence. When
     * most pods fail each other's probes, the network is the likely cause, and a new pod would not help.
     */
    private static Optional<Reason> missingEvidence(LostPodRule.Candidate it, Ground ground) {
        JobContact job = it.job();
        if (ground == Ground.DELETED_NODE || job.isPoweredOff(it.pod())) {
            return Optional.empty();
        }
        // When the operator hears no pod, it may be cut off itself. But when the pod's node has stopped renewing its
        // Lease while most nodes have not, the fault is that node's.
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
        // A pod that reaches the operator but fails its peers' probes is alive, so it points to the network between the
        // pods.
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

    /**
     * Returns whether the other of two heard pods is to be replaced before this one. When the two fail each other's
     * probes, either may be at fault, so the one whose place in the job has had fewer replacements in a row goes first.
     */
    private static boolean isTurnOfItsPeer(PodFact pod, JobContact job) {
        return job.heard().size() == 2
                && job.heard().contains(pod)
                && job.heard().stream()
                        .filter(other -> job.silences().isSilent(other) && job.waitsFor(other) && !other.excluded())
                        .anyMatch(other -> job.nextRound(other) < job.nextRound(pod));
    }

    /**
     * Returns whether a forced deletion must wait, because the terminating pod's command may still run. If the operator
     * hears the pod, the deletion would cut short the program's time to save a checkpoint. If it does not, a new leader
     * would not see the deleted pod, and might restart the job beside its command. {@link Fence}, which knows until
     * when each command may run, says whether the stored status prevents that. The deletion does not wait for a command
     * that has survived SIGKILL, or for a pod that is not heard and whose node is powered off.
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
