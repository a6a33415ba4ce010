package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Searches a job for lost pods at each decision of the {@link RecoveryTable}, and remembers what the next search needs.
 * A pod is lost if the job cannot go on with it, and it will not come back or go away by itself. {@link LostPodRule}
 * has the rules, and {@link LostPodGuards} the reasons to delay a replacement.
 *
 * @param silences for how long each pod has not answered the other pods, or the operator
 * @param confirmed by UID, why each pod is lost for which the evidence is complete. The reason is kept while the
 *     evicted pod terminates, so that it can still be deleted by force
 * @param agentsUnreachable runs while so many agents are out of reach that no single pod can be called lost. When that
 *     lasts, the condition Stalled tells the user
 * @param server what is known of a server without {@code fusebox-run}, whose pods are replaced more reluctantly
 */
record LostPodWatch(Silences silences, Map<String, Ground> confirmed, Stopwatch agentsUnreachable, ServerWatch server) {
    static final LostPodWatch IDLE = idle(ServerWatch.NO_SERVER);

    /** The result of a search: the watch for the next one, and a replacement for each pod that is lost, or may be. */
    record Result(LostPodWatch next, List<Replacement> lost) {}

    /**
     * Asks the rules ({@code rows}) about each pod that is on a node and has not ended, also if it terminates. Nothing
     * is lost if the spec allows no replacements or leaves the restart to a person, or if neither {@code fusebox-run}
     * nor a server's controller would restart the other pods' commands.
     */
    Result search(
            Observation seen, Attempts attempts, Function<LostPodRule.Candidate, Optional<LostPodRule.Loss>> rows) {
        ServerWatch replica = server.follow(seen);
        boolean waitsForPerson =
                seen.epoch().fuse() == Fuse.BURNT && !seen.spec().reformsAutomatically();
        if (!seen.mayReplacePods()
                || waitsForPerson
                || (!replica.isServer() && seen.pods().all().stream().noneMatch(seen.commands()::isSupervised))) {
            return new Result(idle(replica), List.of());
        }
        List<PodFact> pods = seen.pods().all().stream()
                .filter(pod -> seen.spec().selects(pod) && !pod.node().isEmpty() && pod.needsKubeletToEnd())
                .toList();
        Agents.Verdicts verdicts = seen.agents().verdicts();
        // A search has the other pods probe each pod that has not reported lately. When all is well, it is skipped,
        // because agents whose reports are only late would all get probes at once.
        if (verdicts.allWell()
                && pods.stream()
                        .allMatch(pod ->
                                pod.live() && !seen.nodes().lease(pod.node()).isStale())) {
            return new Result(idle(replica), List.of());
        }
        List<PodFact> started = pods.stream()
                .filter(pod -> pod.injected() && (pod.running() || seen.agents().hasConnected(pod)))
                .toList();
        JobContact before = JobContact.of(seen, attempts, verdicts, replica, silences, started);
        JobContact job = JobContact.of(
                seen,
                attempts,
                verdicts,
                replica,
                silences.follow(seen, verdicts, started, before::nextRound),
                started);
        List<Replacement> lost = new ArrayList<>();
        Map<String, Ground> certain = new HashMap<>();
        for (PodFact pod : pods) {
            LostPodRule.Candidate candidate = new LostPodRule.Candidate(pod, job, evictedFor(pod, job));
            Optional.of(candidate)
                    .filter(LostPodRule.Candidate::canBeRemoved)
                    .flatMap(rows)
                    .ifPresent(loss -> {
                        Removal removal = new Removal(
                                loss.ground(), job.removalId(pod), LostPodGuards.against(candidate, loss.ground()));
                        lost.add(new Replacement(loss.rule(), Rung.NEW_POD, pod, removal));
                        if (removal.isConfirmed()) {
                            certain.put(pod.uid(), loss.ground());
                        }
                    });
        }
        // When no agent has started and containers keep exiting, there are no agents to count, but all are out of
        // reach.
        boolean agentsCrash = started.isEmpty()
                && pods.stream().anyMatch(pod -> pod.containers().comingBack().isPresent());
        Stopwatch unreachable =
                agentsUnreachable.runningIf(job.hearsTooFew() || job.mostAreSilent() || agentsCrash, seen.nowNanos());
        return new Result(new LostPodWatch(job.silences(), certain, unreachable, replica), lost);
    }

    private static LostPodWatch idle(ServerWatch server) {
        return new LostPodWatch(Silences.NONE, Map.of(), Stopwatch.STOPPED, server);
    }

    /**
     * Returns why a terminating pod was evicted as lost. When an earlier leader of the operator has evicted it, the
     * status has the eviction but not its reason, so the most common reason is assumed.
     */
    private Optional<Ground> evictedFor(PodFact pod, JobContact job) {
        return Optional.ofNullable(confirmed.get(pod.uid()))
                .or(() -> job.recordedRemoval(pod).map(id -> Ground.NO_ANSWER))
                .filter(ground -> pod.ending());
    }

    /**
     * Adds the lost pods that have been evicted from live nodes to the job's record of attempts, so that a second loss
     * on the same node shows that node to be bad. Only a few are added, because many pods that are lost together would
     * push the job's earlier attempts out of the record, whose length is limited.
     */
    static Attempts withEvicted(Attempts attempts, List<Replacement> lost) {
        List<Attempt> evicted = lost.stream()
                .filter(one ->
                        one.removal().isConfirmed() && one.removal().ground().isOnLiveNode())
                .flatMap(one -> one.pod().command().deletion().stream()
                        .map(deletion -> Attempt.unanswered(
                                one.removal().id().epoch(),
                                deletion.deadline().minusSeconds(deletion.graceSeconds()),
                                one.pod())))
                .limit(Attempts.MAX_ENTRIES / 4)
                .toList();
        Attempts all = attempts;
        for (Attempt attempt : evicted) {
            all = all.with(attempt).with(attempt, Rung.NEW_POD);
        }
        return all;
    }
}
