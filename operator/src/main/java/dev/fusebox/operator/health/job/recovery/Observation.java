package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodDiagnosis;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.job.barrier.Fence;
import dev.fusebox.operator.health.job.pace.Departures;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.rules.RepairHistory;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The input from which the {@link RecoveryTable} decides how a job recovers: all that is known about one FailureGroup,
 * its pods and their nodes at one moment. Nothing in it changes during a decision.
 *
 * @param nowNanos monotonic time, for all waits
 * @param wall wall-clock time, for comparisons with stored times
 * @param leading whether this replica of the operator holds the leader's Lease
 * @param agents what the agents have reported
 * @param repairs what has become of the evictions and taints that the table has ordered
 * @param departures what the job's pace means for its nodes
 */
public record Observation(
        long nowNanos,
        Instant wall,
        boolean leading,
        GroupSpec spec,
        Epoch epoch,
        GroupPods pods,
        Agents agents,
        Nodes nodes,
        Barrier barrier,
        FailureReport failure,
        RepairResults repairs,
        Departures departures) {

    /**
     * The group's current epoch, and its fuse.
     *
     * @param members the UIDs of the pods that take part in it
     * @param burntAsLifeless whether the agents have ended it because no process showed a sign of life
     */
    public record Epoch(long number, Fuse fuse, GroupPhase phase, Set<String> members, boolean burntAsLifeless) {}

    /**
     * What is known of the commands of the last epoch, which must all have ended before the next one begins, so that no
     * work runs twice. That wait is the barrier. {@code fence} knows until when a command may run whose pod cannot be
     * asked.
     *
     * @param commandsMayRun whether a pod may still run a command, or has yet to report that it runs none
     * @param unkillable the names of the pods whose commands have survived SIGKILL
     */
    public record Barrier(boolean commandsMayRun, List<String> unkillable, Fence fence) {}

    /**
     * The details of the failure that has ended the current epoch, beyond those that its {@link Attempt} stores.
     *
     * @param podName the pod whose command failed first, also if all ranks have the fault; empty if none is known
     * @param exitCode that command's own; 0 if it did not exit by itself
     * @param killed whether a signal has killed one of its processes
     * @param requested whether the program has asked for the restart
     * @param suspects the pods whose nodes it points to, even if their controller has deleted them
     */
    public record FailureReport(String podName, int exitCode, boolean killed, boolean requested, Suspects suspects) {}

    /** Returns the job's pods that are neither terminating nor finished, sorted by name. */
    List<PodFact> livePods() {
        return pods.selected();
    }

    /** Returns the live pods that fit no node. */
    Stream<PodFact> podsWithoutRoom() {
        return livePods().stream()
                .filter(pod -> pod.diagnosis(PodDiagnosis.Kind.UNSCHEDULABLE).isPresent());
    }

    boolean lacksRoom() {
        return podsWithoutRoom().findAny().isPresent();
    }

    /** Returns the group's repairs that count now, which are none after a resume. */
    RepairHistory recentRepairs() {
        return repairs.made().orElseGet(() -> RepairHistory.empty(spec)).current(spec, wall);
    }

    boolean isIntact() {
        return epoch.fuse() == Fuse.INTACT;
    }

    /** Returns whether the group waits for enough members to begin its next epoch. */
    boolean isGathering() {
        return epoch.phase() == GroupPhase.GATHERING;
    }

    /** Returns whether the group's settings allow Fusebox to replace pods, and it does not wait for a person. */
    boolean mayReplacePods() {
        return spec.remediation().replacesPods() && epoch.phase() != GroupPhase.AWAITING_RESUME;
    }

    public Commands commands() {
        return new Commands(this);
    }
}
