package dev.fusebox.operator.health;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.incident.WorkloadRun;
import dev.fusebox.operator.health.model.PodUids;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the number of pods that a job has when it is complete. Its workloads state that number. Where the operator cannot
 * read them, as for pods without a controller, it counts the pods, and remembers those that it has lost. Not
 * thread-safe.
 */
final class JobSize {
    private OptionalInt stated = OptionalInt.empty();

    /** The UIDs of the most pods that were members at one time. They are forgotten when the last of them has ended. */
    private Set<String> mostMembers = Set.of();

    /** Sets the size that the workloads state, if it is known. */
    void stated(OptionalInt pods) {
        stated = pods;
    }

    /**
     * Returns the size.
     *
     * @param selected the group's pods, including terminating and finished ones
     * @param members the UIDs of the latest epoch's members
     */
    int update(List<PodFact> selected, Set<String> members) {
        List<PodFact> live =
                selected.stream().filter(pod -> pod.injected() && pod.live()).toList();
        Set<String> liveMembers = PodUids.uids(PodUids.uids(live), members::contains);
        if (liveMembers.size() >= mostMembers.size()
                || selected.stream().noneMatch(pod -> !pod.finished() && mostMembers.contains(pod.uid()))) {
            mostMembers = liveMembers;
        }
        return stated.orElseGet(() -> Math.max(mostMembers.size(), live.size() + succeeded(selected, live)));
    }

    /** Counts the pods that have done their part of the live pods' run. A group can also select those of earlier runs. */
    private static int succeeded(List<PodFact> selected, List<PodFact> live) {
        Set<String> runs = live.stream().map(WorkloadRun::idOf).collect(Collectors.toSet());
        return (int) selected.stream()
                .filter(pod -> pod.injected() && pod.hasSucceeded() && runs.contains(WorkloadRun.idOf(pod)))
                .count();
    }
}
