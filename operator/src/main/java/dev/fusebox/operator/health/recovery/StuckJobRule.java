package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import java.util.List;
import java.util.Optional;

/**
 * Orders stronger remedies for a job that an earlier restart or a new pod has not got going again. Each constant is one
 * rule (row) of the {@link RecoveryTable}, and all that match apply.
 */
enum StuckJobRule implements Rule<StuckJobRule.Job, List<Replacement>> {
    /**
     * When a job that used to make progress shows no sign of life after a restart in its old pods, all its pods are
     * replaced, once. Otherwise it would wait for ever for a lock file that its last start has left in a container. The
     * pods stay if the spec leaves restarts to a person, or if their eviction would make the workload fail.
     */
    LIFELESS_RESTART {
        @Override
        public Optional<List<Replacement>> match(Job job) {
            return job.renewal
                    .filter(due -> job.seen.spec().reformsAutomatically())
                    .map(due -> {
                        List<PodFact> pods = job.seen.livePods().stream()
                                .filter(pod -> due.uids().contains(pod.uid()))
                                .toList();
                        RemovalId id = new RemovalId(RemovalId.Kind.RENEW, due.epoch(), RemovalId.ALL_RANKS, 1);
                        return pods.stream()
                                .filter(pod -> WorkloadLimits.survivesEvictions(pod, pods.size()))
                                .map(pod -> new Replacement(
                                        this, Rung.NEW_POD, pod, new Removal(Ground.LIFELESS_RESTART, id, List.of())))
                                .toList();
                    });
        }
    },

    /**
     * When a pod was replaced because it did not answer (it was lost), and the new pod is lost on the same live node
     * before it has run a command, the node is tainted, so that the next pod lands on another. Otherwise each new pod
     * would land on a node whose pod network is broken. The rule does not apply if the eviction would make the workload
     * fail, the pod is pinned to its node, or too many moves have not helped.
     */
    SECOND_POD_LOST_ON_NODE {
        @Override
        public Optional<List<Replacement>> match(Job job) {
            long epoch = job.seen.epoch().number();
            return Optional.of(job.lost.stream()
                    .filter(lost -> lost.pod().live()
                            && lost.removal().id().round() > 1
                            && lost.removal().ground().isOnLiveNode())
                    .filter(lost -> WorkloadLimits.survivesEvictions(lost.pod(), 1)
                            && Recurrence.mayMove(job.attempts, lost.pod()))
                    .filter(lost -> new Recurrence(
                                    job.attempts,
                                    Attempt.unanswered(epoch, job.seen.wall(), lost.pod()),
                                    job.seen.livePods())
                            .pointsToNode())
                    .map(lost -> Replacement.of(
                            this,
                            Rung.ANOTHER_NODE,
                            lost.pod(),
                            Ground.REPEATED_FAILURE,
                            epoch,
                            lost.removal().obstacles()))
                    .toList());
        }
    };

    /**
     * What the table has found out about the job so far. {@code renewal} names the pods that are due to be replaced
     * because their restart shows no sign of life.
     *
     * @param lost the replacements that the {@link LostPodRule rows for lost pods} call for
     */
    record Job(Observation seen, Attempts attempts, List<Replacement> lost, Optional<LifelessWatch.Renewal> renewal) {}
}
