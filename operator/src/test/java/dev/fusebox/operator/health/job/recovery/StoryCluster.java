package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeFact;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Carries out each order of the table for a {@link StoryJob}, as the repair planner, the scheduler and a JobSet's
 * controller would. It serves the tests that are too long for a story. No cap limits the closed nodes.
 */
final class StoryCluster {
    private static final long TICK_SECONDS = 20;
    private static final long NEW_POD_SECONDS = 30;

    final StoryJob job = new StoryJob(RecoveryTable.COMPLETE);

    int evictions;
    int handOvers;
    boolean hasEnded;
    long longestPauseSeconds;

    private int createdPods = 1;

    StoryCluster(int spares) {
        job.nodes.names.remove("w");
        IntStream.range(0, spares).forEach(index -> job.nodes.names.add("spare" + index));
        job.workload.recreatesAllPods = true;
        job.workload.hasSpareRestart = true;
        job.workload.fatalCodes.add(HandOver.GIVEN_UP_CODE);
    }

    long seconds() {
        return TimeUnit.NANOSECONDS.toSeconds(job.nowNanos);
    }

    /** Returns the pod of that rank, from 0 to 2. */
    StoryPod pod(int rank) {
        return List.copyOf(job.pods.values()).get(rank);
    }

    /** Runs the job until it crashes, in the culprit alone or in all ranks, and then recovers it. */
    void crash(long seconds, Optional<Long> step, Optional<StoryPod> culprit) {
        job.start();
        job.pass(seconds);
        Attempt.Failure error = new Attempt.Failure(7, 1, Optional.of(0));
        job.fail(step, false, culprit.orElse(pod(0)).name, culprit.isPresent(), error, false);
        recover();
    }

    void killContainer(long seconds) {
        job.start();
        job.pass(seconds);
        job.killContainer();
        recover();
    }

    /** Follows the table until the next epoch can begin, or the workload has ended. */
    private void recover() {
        long deadline = seconds() + TimeUnit.HOURS.toSeconds(2);
        long paused = 0;
        job.decide();
        while (!hasEnded) {
            if (seconds() > deadline) {
                throw new AssertionError("The job has not started again within two hours.");
            } else if (!job.actions.releases().isEmpty()) {
                job.reopen(job.actions.releases().getFirst().node());
                job.decide();
            } else if (!job.actions.commands().isEmpty()) {
                handOver();
            } else if (job.actions.forFailure().isPresent()) {
                evict(job.actions.forFailure().orElseThrow());
            } else if (!schedule()) {
                job.pass(TICK_SECONDS);
            } else if (job.actions.epochWaitsFor().isPresent()) {
                job.pass(TICK_SECONDS);
                paused += TICK_SECONDS;
                longestPauseSeconds = Math.max(longestPauseSeconds, paused);
            } else {
                return;
            }
        }
    }

    private void evict(Replacement order) {
        evictions++;
        if (order.rung() == Rung.ANOTHER_NODE) {
            job.taint(order.pod().node());
        }
        job.evict(order.pod().name());
        job.decide();
        recreate(Set.of(order.pod().name()));
    }

    private void handOver() {
        handOvers++;
        hasEnded = job.actions.commands().values().stream()
                .anyMatch(order -> order.getExitCode() == HandOver.GIVEN_UP_CODE);
        if (!hasEnded) {
            recreate(Set.copyOf(job.pods.keySet()));
        }
    }

    private void recreate(Set<String> names) {
        createdPods++;
        names.forEach(job::remove);
        job.decide();
        job.pass(NEW_POD_SECONDS);
        names.forEach(name -> job.create(name.substring(0, 1) + createdPods, ""));
        schedule();
        job.decide();
    }

    /** Starts the pending pods on free nodes, and returns whether all pods have one. */
    private boolean schedule() {
        for (StoryPod pod : job.pods.values()) {
            if (pod.node.isEmpty()) {
                freeNode().ifPresent(node -> {
                    pod.node = node;
                    pod.start();
                    job.decide();
                });
            }
        }
        return job.pods.values().stream().noneMatch(pod -> pod.node.isEmpty());
    }

    private Optional<String> freeNode() {
        return job.nodes.all().stream()
                .filter(NodeFact::takesPods)
                .map(NodeFact::name)
                .filter(node -> job.pods.values().stream().noneMatch(pod -> pod.node.equals(node)))
                .findFirst();
    }
}
