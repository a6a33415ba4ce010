package dev.fusebox.load.faults;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.harness.command.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The jobs of a run. Two of each kind take turns, so that one can fail during a fault and the other at its end. */
final class Workload {
    private static final int ELASTIC = 2;
    private static final Duration POLL = Duration.ofMillis(200);

    private final Testbed bed;
    private final List<Job> standing = new ArrayList<>();
    private final List<Job> newcomers = new ArrayList<>();
    private final Set<GroupEpoch> falseBurns = new HashSet<>();
    private List<Job> burning = List.of();
    private List<Job> breaking = List.of();
    private int restartOrdersOfRemoved;
    private int started;
    private int burns;
    private int breaks;

    Workload(Testbed bed) {
        this.bed = bed;
    }

    /** Replaces all jobs by new ones, and waits until those are intact. */
    void renew(Duration patience) {
        remove(newcomers);
        remove(standing);
        burning = List.of(start(Job.SIZE, standing), start(ELASTIC, standing));
        breaking = List.of(start(ELASTIC, standing), start(Job.SIZE, standing));
        // One job never fails, and one lacks a member that must not be evicted.
        start(ELASTIC, standing);
        Job partitioned = start(ELASTIC, standing);
        Poll.until("intact: the groups", patience, POLL, () -> standing.stream().allMatch(Job::isWhole));
        Poll.until("intact without its lost member: " + partitioned.key(), patience, POLL, partitioned.partition());
    }

    private Job start(int minMembers, List<Job> into) {
        Job job = new Job(bed, started++, minMembers);
        into.add(job);
        return job;
    }

    Goal startGroup() {
        Job job = start(Job.SIZE, newcomers);
        return new Goal(Goal.Kind.FORMED, job.key(), job::isWhole);
    }

    Goal burnGroup() {
        Job job = inTurn(burning, burns++);
        return new Goal(Goal.Kind.REFORMED, job.key(), job.burn());
    }

    Goal breakPod() {
        Job job = inTurn(breaking, breaks++);
        return new Goal(Goal.Kind.REPAIRED, job.key(), job.breakPod());
    }

    private static Job inTurn(List<Job> pair, int turn) {
        return pair.get(turn % 2);
    }

    /** Removes the groups that {@link #startGroup} made, and lets the other job of each pair fail first next time. */
    void endRound() {
        remove(newcomers);
        burns++;
        breaks++;
    }

    Job ofFixedSize() {
        return burning.getFirst();
    }

    /** Returns the number of agents that can reach an operator between two rounds. */
    int agents() {
        return standing.size() * Job.SIZE - 1;
    }

    Set<GroupEpoch> falseBurns() {
        standing.forEach(job -> falseBurns.addAll(job.falseBurns()));
        newcomers.forEach(job -> falseBurns.addAll(job.falseBurns()));
        return Set.copyOf(falseBurns);
    }

    int restartOrders() {
        return restartOrdersOfRemoved + restartOrders(standing) + restartOrders(newcomers);
    }

    private static int restartOrders(List<Job> jobs) {
        return jobs.stream().mapToInt(job -> job.agents().restartOrders()).sum();
    }

    private void remove(List<Job> jobs) {
        jobs.forEach(job -> falseBurns.addAll(job.falseBurns()));
        restartOrdersOfRemoved += restartOrders(jobs);
        jobs.forEach(Job::remove);
        jobs.clear();
    }
}
