package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.StoredFence;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lets a witness count that has ended during an outage of the operator, without a report. Each leader stores the nodes
 * of a few witnesses. When the next one finds such a node ready, and the witness no longer there, every other pod has
 * stopped hearing it. See docs/develop/fence.md, "A witness that has ended". Not thread-safe.
 */
final class EndedWitnesses {
    private final Optional<StoredFence> stored;
    private final CommandEvidence evidence;
    private long epoch;
    private List<String> nodes;

    EndedWitnesses(Optional<StoredFence> stored, CommandEvidence evidence) {
        this.stored = stored;
        this.evidence = evidence;
        this.epoch = stored.map(StoredFence::epoch).orElse(0L);
        this.nodes = stored.map(StoredFence::witnessNodes).orElse(List.of());
    }

    /** Chooses the nodes anew while the epoch is intact with all its pods, and otherwise keeps those of this epoch. */
    void update(FenceInput input, Predicate<String> isWitness) {
        FenceInput.Epoch current = input.epoch();
        if (epoch != current.number()) {
            epoch = current.number();
            nodes = List.of();
        }
        List<PodFact> pods = input.now().candidates();
        if (current.life().fuse() == Fuse.INTACT
                && !pods.isEmpty()
                && pods.stream().map(PodFact::uid).allMatch(isWitness)) {
            nodes = pods.stream().allMatch(this::endsWithAnyMember) ? someNodes(pods) : List.of();
        }
    }

    private boolean endsWithAnyMember(PodFact pod) {
        return !pod.mayRestartAlone()
                && evidence.hasSupervisor(pod)
                && evidence.reports(pod).allMatch(report -> report.getOnJoin() == OnJoin.BURN);
    }

    /** The order of UIDs is random, so the nodes are seldom in one rack. */
    private static List<String> someNodes(List<PodFact> pods) {
        return pods.stream()
                .sorted(Comparator.comparing(PodFact::uid))
                .map(PodFact::node)
                .distinct()
                .limit(StoredFence.MAX_WITNESS_NODES)
                .toList();
    }

    private boolean mayWorkUnheard(PodFact pod) {
        return !evidence.agentStates().isAttached(pod.uid())
                && !(pod.finished() && pod.command().terminated());
    }

    /** Returns the nodes for the next leader. */
    List<String> nodes() {
        return nodes;
    }

    /**
     * Returns by when a witness of the command that an earlier leader has stored has ended; empty if none is known to.
     * One that was deleted by force may first use its grace period.
     */
    Optional<Long> endNanos(Command command, FenceInput input, Predicate<String> isStored) {
        Collection<PodFact> pods = input.now().pods().all();
        // A member that has succeeded has left as planned, so no pod misses it. Nor do pods that are enough for an
        // epoch
        // of their own, which may have begun without a status write.
        return stored.filter(fence -> fence.epoch() == command.epoch && isStored.test(command.uid()))
                .filter(_ -> pods.stream().noneMatch(PodFact::hasSucceeded))
                .filter(_ -> pods.stream().filter(this::mayWorkUnheard).count()
                        < input.now().pods().minMembers())
                .filter(fence -> fence.witnessNodes().stream()
                        .filter(node -> input.nodes().apply(node) == NodeState.READY)
                        .anyMatch(node -> pods.stream()
                                .filter(pod -> pod.node().equals(node) && isStored.test(pod.uid()))
                                .allMatch(pod -> pod.finished() && pod.command().terminated())))
                .map(fence -> input.now().nowNanos() + Command.untilKillNanos(fence.gracePeriodSeconds()));
    }
}
