package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.input.Supervisor;
import dev.fusebox.operator.rules.RemovalId;
import dev.fusebox.operator.rules.RepairHistory;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of which pods of a job are in contact with the operator and with each other. From it, {@link LostPodRule}
 * finds the lost pods, which hold the job up and will not come back, and {@link LostPodGuards} finds reasons not to
 * replace them yet.
 *
 * <p>A pod is <em>heard</em> if its agent reports to the operator. It is <em>silent</em> if the other pods, its peers,
 * fail to reach it with probes.
 *
 * @param verdicts which pods their peers have declared failed
 * @param heard the live pods whose agents report to the operator
 * @param hearsTooFew whether the heard pods are fewer than half of the live pods whose agents have started
 * @param mostAreSilent whether more than half of the pods are silent. It takes at least three, because one broken link
 *     between two pods makes both silent
 * @param repairs the group's recent repairs
 */
record JobContact(
        Observation seen,
        Attempts attempts,
        Agents.Verdicts verdicts,
        ServerWatch server,
        Silences silences,
        List<PodFact> heard,
        boolean hearsTooFew,
        boolean mostAreSilent,
        RepairHistory repairs) {

    /** A pod must fail its peers' probes for this long, so that a short fault of the network replaces nothing. */
    private static final long SILENCE_SECONDS = 30;

    /** Builds the snapshot. {@code started} has the pods whose agents have started, and only they are counted. */
    static JobContact of(
            Observation seen,
            Attempts attempts,
            Agents.Verdicts verdicts,
            ServerWatch server,
            Silences silences,
            List<PodFact> started) {
        List<PodFact> live = started.stream().filter(PodFact::live).toList();
        List<PodFact> heard = live.stream().filter(seen.agents()::isHeard).toList();
        return new JobContact(
                seen,
                attempts,
                verdicts,
                server,
                silences,
                heard,
                2 * heard.size() < live.size(),
                live.stream().filter(silences::isSilent).count() > Math.max(2, live.size() / 2),
                seen.recentRepairs());
    }

    /**
     * Returns whether the job cannot go on with the pod as it is, or has gone on without it. A pod that has only lost
     * its kubelet can still work, and so can one that has only lost the operator in an intact epoch.
     */
    boolean waitsFor(PodFact pod) {
        boolean heardNow = seen.agents().isHeard(pod);
        if (!pod.live() || (isPoweredOff(pod) && !heardNow)) {
            return true;
        }
        // A pod that the operator and its peers reach holds up only a job that has to restart, and only if its Node is
        // deleted, or its kubelet has yet to start its supervisor, which has ended or not reported.
        if (heardNow && !silences.isSilent(pod)) {
            Supervisor supervisor = seen.commands().state(pod);
            boolean needsKubelet = supervisor == Supervisor.EXPECTED || supervisor == Supervisor.ENDED;
            return !seen.isIntact() && (needsKubelet || hasLostItsNodeObject(pod));
        }
        // A pod that is out of contact holds up any restart. An intact epoch has gone on without it if the pod is
        // declared failed or is outside that epoch, and also does not run or has stayed silent.
        boolean leftOut =
                verdicts.accused().contains(pod.uid()) || !seen.agents().isInEpoch(pod);
        return !seen.isIntact() || (leftOut && (!pod.running() || hasStayedSilent(pod)));
    }

    boolean hasStayedSilent(PodFact pod) {
        return silences.silentSeconds(pod, seen.nowNanos()) >= SILENCE_SECONDS;
    }

    long disconnectedSeconds(PodFact pod) {
        return silences.disconnectedSeconds(pod, seen.nowNanos());
    }

    boolean isPoweredOff(PodFact pod) {
        return seen.nodes().state(pod.node()) == NodeState.OFF;
    }

    /**
     * Returns whether the pod's Node is deleted. When the operator knows no Node at all, it does not watch Nodes, so
     * none counts as deleted.
     */
    boolean hasLostItsNodeObject(PodFact pod) {
        return seen.nodes().named(pod.node()).isEmpty() && !seen.nodes().all().isEmpty();
    }

    /** Returns the id under which this or an earlier leader of the operator has already evicted the pod as lost. */
    Optional<RemovalId> recordedRemoval(PodFact pod) {
        return repairs.actions().stream()
                .filter(entry -> entry.uid().equals(pod.uid()))
                .flatMap(entry -> entry.removal().stream())
                .filter(id -> id.kind() == RemovalId.Kind.REPLACE)
                .findFirst();
    }

    RemovalId removalId(PodFact pod) {
        return recordedRemoval(pod)
                .orElseGet(() -> new RemovalId(
                        RemovalId.Kind.REPLACE, seen.epoch().number(), RemovalId.rankOf(pod), nextRound(pod)));
    }

    /**
     * Returns 1 plus the number of replacements in a row that the pod's place in the workload (its rank) has had
     * without running a command. The back-off between replacements grows with it.
     */
    int nextRound(PodFact pod) {
        return 1
                + repairs.latest(RemovalId.Kind.REPLACE, RemovalId.rankOf(pod), seen.wall())
                        .filter(last -> !hasRunSince(pod, last.at()))
                        .flatMap(RepairHistory.Entry::removal)
                        .map(RemovalId::round)
                        .orElse(0);
    }

    /**
     * Returns whether the pod has run a command, or its server has been ready. When this leader has never heard the
     * pod, an epoch that ended after the last replacement shows that it has.
     */
    private boolean hasRunSince(PodFact pod, Instant replaced) {
        return seen.agents().hasConnected(pod)
                ? server.hasLoaded(pod) || seen.commands().reports(pod).anyMatch(report -> report.getEpoch() > 0)
                : verdicts.lastBurn().filter(burn -> burn.isAfter(replaced)).isPresent();
    }
}
