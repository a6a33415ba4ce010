package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.rules.Reason;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.Removal.Ground;
import dev.fusebox.operator.rules.RemovalId;
import java.util.List;
import java.util.Optional;

/**
 * Orders stronger remedies for a job that a restart or a new pod on the same node does not get going again. Each
 * constant is one rule (row) of the {@link RecoveryTable}, and all that match apply.
 *
 * <p>A node is <em>closed</em> by a taint that keeps new pods away. Its <em>record</em> is an annotation with the
 * failures that all jobs have had there.
 */
enum StuckJobRule implements Rule<StuckJobRule.Job, List<Replacement>> {
    /**
     * The job has made progress, but shows no sign of life after a restart, so its pods are replaced. That happens once
     * until its next progress. Otherwise it would wait for ever for a lock file that its last start has left in a
     * container. The pods stay if the spec leaves restarts to a person, or if their eviction would make the workload
     * fail.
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
     * A pod is lost on a live node whose record already has a failure, so the node is closed. Otherwise each new pod
     * would land on a node whose pod network is broken. The lost pod is replaced even if Fusebox is not allowed to
     * close the node.
     */
    LOST_POD_ON_BAD_NODE {
        @Override
        public Optional<List<Replacement>> match(Job job) {
            return Optional.of(job.lost.stream()
                    .filter(lost -> lost.pod().live() && lost.removal().ground().isOnLiveNode())
                    .filter(lost -> job.site(lost.pod())
                            .filter(site ->
                                    site.node().record().failuresBefore(job.seen.wall()) > 0 && !site.backsOff())
                            .filter(site -> job.attempts.programAtFaultSince().isEmpty())
                            .isPresent())
                    .map(lost -> close(
                            lost.pod(), Ground.REPEATED_FAILURE, lost.removal().obstacles(), job))
                    .toList());
        }
    },

    /**
     * A pod is replaced because its command survives SIGKILL, so its node is closed. Otherwise the next pod would get a
     * device that the old processes still hold, because the kubelet forgets a pod that is deleted by force.
     */
    DEVICES_STAY_BUSY {
        @Override
        public Optional<List<Replacement>> match(Job job) {
            return Optional.of(job.lost.stream()
                    .filter(lost -> lost.removal().ground() == Ground.UNKILLABLE
                            && lost.removal().isConfirmed())
                    .filter(lost -> job.site(lost.pod())
                            .filter(site -> !site.isClosed())
                            .isPresent())
                    .map(lost -> close(lost.pod(), Ground.UNKILLABLE, List.of(), job))
                    .toList());
        }
    },

    /**
     * A node does not admit a pod, or does not start its container, so the node is closed, and the pod leaves.
     * Otherwise each successor would fail there too, and use up a retry of the workload. When that has happened on so
     * many nodes that the pod's template must be the cause, no further node is closed. When a job has never worked, and
     * has already waited in full for another node, it is left to fail.
     */
    REFUSED_POD {
        @Override
        public Optional<List<Replacement>> match(Job job) {
            return Optional.of(job.refused.pods().stream()
                    .filter(pod -> pod.live() || !job.refused.answered().contains(pod.uid()))
                    .filter(pod -> job.site(pod)
                            .filter(site -> job.attempts.hasWorked() || !site.backsOff())
                            .isPresent())
                    .filter(pod -> job.attempts.programAtFaultSince().isEmpty())
                    .map(pod -> close(pod, Ground.REFUSED_POD, List.of(), job))
                    .toList());
        }
    };

    Replacement close(PodFact pod, Ground ground, List<Reason> obstacles, Job job) {
        return Replacement.of(
                this, Rung.ANOTHER_NODE, pod, ground, job.seen.epoch().number(), obstacles);
    }

    /**
     * What the table has found out about the job so far. {@code renewal} names the pods that are due to be replaced
     * because their restart shows no sign of life.
     *
     * @param state the table's state before this decision
     * @param lost the replacements that the {@link LostPodRule rows for lost pods} call for
     */
    record Job(
            Observation seen,
            RecoveryState state,
            Attempts attempts,
            List<Replacement> lost,
            RefusedPods refused,
            Optional<LifelessWatch.Renewal> renewal) {
        /** Returns the pod with its node, unless the pod is tied to that node or its eviction ends the workload. */
        Optional<Site> site(PodFact pod) {
            return Site.of(pod, seen, state).filter(Site::canLeave);
        }
    }
}
