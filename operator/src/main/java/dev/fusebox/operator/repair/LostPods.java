package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.barrier.CommandBarrier;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.health.ladder.Attempt;
import dev.fusebox.operator.health.ladder.HandOver;
import dev.fusebox.operator.health.ladder.History;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.EvidenceRule;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import dev.fusebox.proto.v1.Fate;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds, at one review, the pods that a supervised group waits for and that are lost. docs/reference/judgement.md has
 * the rule. Pure.
 */
final class LostPods {

    private final RepairPlanner.Group group;
    private final GroupState state;
    private final ClusterView cluster;
    private final PeerSilence silence;
    private final RepairHistory history;
    private final Set<String> accused;
    private final List<PodFact> heard;

    /** Whether fewer than half of the agents reach the operator. */
    final boolean hearsTooFew;

    /** Whether most pods fail each other's probes. Two pods that do so may have a single fault between them. */
    final boolean mostAreSilent;

    /** Takes the pods whose agents have run. */
    LostPods(
            RepairPlanner.Group group,
            List<PodFact> started,
            PeerSilence silence,
            RepairHistory history,
            ClusterView cluster) {
        this.group = group;
        this.state = group.state();
        this.cluster = cluster;
        this.silence = silence;
        this.history = history;
        accused = state.faulty();
        List<PodFact> live = started.stream().filter(PodFact::live).toList();
        heard = live.stream().filter(cluster::hears).toList();
        hearsTooFew = 2 * heard.size() < live.size();
        mostAreSilent = live.stream().filter(silence::isSilent).count() > Math.max(2, live.size() / 2);
    }

    /** Returns why the pod has to go, given what an earlier review has found. */
    Optional<Removal> find(PodFact pod, Optional<Removal> earlier) {
        if (pod.ending() && !mayForce(pod)) {
            return Optional.empty();
        }
        Optional<RemovalId> recorded = history.actions().stream()
                .filter(entry -> entry.uid().equals(pod.uid()))
                .flatMap(entry -> entry.removal().stream())
                .filter(id -> id.kind() == RemovalId.Kind.REPLACE)
                .findFirst();
        // The eviction ends the pod's case, and its controller may delete the witnesses.
        Optional<Ground> evicted = earlier.map(Removal::ground)
                .or(() -> recorded.map(id -> Ground.NO_ANSWER))
                .filter(ground -> pod.ending());
        return ground(pod)
                .filter(ground -> ground != Ground.NO_ANSWER || evicted.isEmpty())
                .or(() -> evicted)
                .map(ground -> new Removal(
                        ground,
                        recorded.orElseGet(() -> nextId(pod)),
                        Stream.concat(
                                        (mayWorkUnheard(pod, ground, recorded)
                                                        ? Optional.of(Reason.OPERATOR_MAY_BE_CUT_OFF)
                                                        : doubt(pod, ground).filter(any -> evicted.isEmpty()))
                                                .stream(),
                                        mayStillSave(pod, ground)
                                                ? Stream.of(Reason.WITHIN_FENCE_TIME)
                                                : Stream.<Reason>empty())
                                .toList()));
    }

    private Optional<Ground> ground(PodFact pod) {
        boolean unkillable = group.unkillable().contains(pod.name()) || outlivesItsDeletion(pod);
        if (!unkillable && !isAwaited(pod)) {
            return Optional.empty();
        }
        if (cluster.isDeleted(pod.node())) {
            return Optional.of(Ground.DELETED_NODE);
        }
        if (unkillable && (cluster.hears(pod) || cluster.lease(pod.node()) == Lease.FRESH)) {
            return Optional.of(Ground.UNKILLABLE);
        }
        if (cluster.lease(pod.node()).isStale()) {
            return Optional.of(Ground.SILENT_NODE);
        }
        if (mayBeStarting(pod)) {
            return Optional.empty();
        }
        if (silence.isSilent(pod)) {
            return Optional.of(Ground.NO_ANSWER);
        }
        return Optional.of(Ground.NO_OPERATOR)
                .filter(ground ->
                        pod.live() && silence.unheardSeconds(pod, cluster.now()) >= EvidenceRule.STEADY_SECONDS);
    }

    /** A pod runs before its agent answers. Only a stream to this leader, or a verdict, shows that the agent has run. */
    private boolean mayBeStarting(PodFact pod) {
        String uid = pod.uid();
        return cluster.agents().connection(uid).isEmpty()
                && state.cases().stream().noneMatch(open -> open.uid().equals(uid))
                && Math.max(silence.seconds(pod, cluster.now()), silence.unheardSeconds(pod, cluster.now()))
                        < (followsSilentPod(pod) ? Replacements.STALL_SECONDS : CommandBarrier.START_SECONDS);
    }

    private boolean followsSilentPod(PodFact pod) {
        return state.history().entries().stream()
                .map(History.Entry::attempt)
                .anyMatch(last ->
                        last.end() == Attempt.End.UNANSWERED && last.epoch() == state.epoch() && last.isOn(pod.node()));
    }

    /** A pod that has only lost its kubelet can work, and so can one that has lost the operator in an intact epoch. */
    private boolean isAwaited(PodFact pod) {
        if (!pod.live() || (isOff(pod) && !cluster.hears(pod))) {
            return true;
        }
        if (cluster.hears(pod) && !silence.isSilent(pod)) {
            Supervisor supervisor = cluster.agents().supervisors(pod.uid()).state(pod, state.key());
            boolean needsKubelet = supervisor == Supervisor.EXPECTED || supervisor == Supervisor.ENDED;
            return state.fuse() != Fuse.INTACT && (needsKubelet || cluster.isDeleted(pod.node()));
        }
        boolean leftOut = accused.contains(pod.uid()) || !holdsEpoch(pod);
        return state.fuse() != Fuse.INTACT || (leftOut && (!pod.running() || silence.hasLasted(pod, cluster.now())));
    }

    /** No fence ends a command without a witness. A recorded eviction shows that some leader has had one. */
    private boolean mayWorkUnheard(PodFact pod, Ground ground, Optional<RemovalId> recorded) {
        boolean hadWitness = pod.ending()
                && recorded.filter(id -> id.epoch() == state.epoch()).isPresent();
        return !cluster.hears(pod)
                && !group.fence().hasWitness(pod.uid())
                && !hadWitness
                && !isOff(pod)
                && ground != Ground.UNKILLABLE;
    }

    private Optional<Reason> doubt(PodFact pod, Ground ground) {
        if (ground == Ground.DELETED_NODE || isOff(pod)) {
            return Optional.empty();
        }
        boolean mostNodesAreSilent =
                2 * cluster.figures().stale() > cluster.figures().nodes();
        // The program would have failed by that time, and the fence has the last word anyway.
        boolean timedOut = silence.unheardSeconds(pod, cluster.now()) >= HandOver.TIMEOUT_SECONDS;
        if (heard.isEmpty() && !timedOut && (ground == Ground.SILENT_NODE ? mostNodesAreSilent : hearsTooFew)) {
            return Optional.of(Reason.OPERATOR_MAY_BE_CUT_OFF);
        }
        if (cluster.lease(pod.node()) == Lease.UNKNOWN) {
            return Optional.of(Reason.CHANNEL_UNKNOWN);
        }
        if (ground != Ground.NO_ANSWER) {
            return Optional.empty();
        }
        if (mostAreSilent && heard.stream().anyMatch(silence::isSilent)) {
            return Optional.of(Reason.SHARED_CAUSE);
        }
        return silence.hasLasted(pod, cluster.now()) && !isTurnOfItsWitness(pod)
                ? Optional.empty()
                : Optional.of(Reason.PEERS_NOT_STABLE);
    }

    /** Of two pods that fail each other's probes, the one whose rank was replaced less often goes first. */
    private boolean isTurnOfItsWitness(PodFact pod) {
        return heard.size() == 2
                && heard.contains(pod)
                && heard.stream()
                        .filter(other -> silence.isSilent(other) && isAwaited(other) && !other.excluded())
                        .anyMatch(other -> nextId(other).round() < nextId(pod).round());
    }

    /** Only fusebox-run ends a command that the kubelet cannot end, and it does not under fate None. */
    private boolean mayForce(PodFact pod) {
        boolean neverStarted =
                !pod.running() && !pod.command().running() && !pod.command().terminated();
        return neverStarted
                || (cluster.isSupervised(pod, state.key()) && group.spec().fate() != Fate.NONE);
    }

    /** A deletion by force would cut the save of a pod in contact short, or hide a command from the barrier. */
    private boolean mayStillSave(PodFact pod, Ground ground) {
        return pod.ending()
                && ground != Ground.UNKILLABLE
                && (cluster.hears(pod) || !isOff(pod))
                && cluster.now().nanos() < group.fence().mayRunUntilNanos(pod.uid())
                && (cluster.hears(pod) || !group.fence().coversForcedDeletion(pod.uid()));
    }

    private boolean outlivesItsDeletion(PodFact pod) {
        return pod.command().running()
                && pod.command().deletion().stream().anyMatch(deletion -> cluster.now()
                        .wall()
                        .isAfter(deletion.deadline().plusSeconds(EvidenceRule.STEADY_SECONDS)));
    }

    private RemovalId nextId(PodFact pod) {
        String rank = RemovalId.rankOf(pod);
        int earlierRounds = history.latest(
                        RemovalId.Kind.REPLACE, rank, cluster.now().wall())
                .filter(last -> !hasRunSince(pod, last.at()))
                .flatMap(RepairHistory.Entry::removal)
                .map(RemovalId::round)
                .orElse(0);
        return new RemovalId(RemovalId.Kind.REPLACE, state.epoch(), rank, earlierRounds + 1);
    }

    /** If this leader has never heard the pod, a later burn shows that there was an epoch. */
    private boolean hasRunSince(PodFact pod, Instant replaced) {
        return cluster.agents().connection(pod.uid()).isPresent()
                ? cluster.agents().supervisors(pod.uid()).of(state.key()).anyMatch(report -> report.getEpoch() > 0)
                : state.incidents().stream().anyMatch(incident -> incident.at().isAfter(replaced));
    }

    private boolean holdsEpoch(PodFact pod) {
        return cluster.agents().epochOf(pod.uid(), state.key()) == state.epoch();
    }

    private boolean isOff(PodFact pod) {
        return cluster.facts().nodeState(pod.node(), cluster.now().nanos()) == NodeState.OFF;
    }
}
