package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.NewPodRules.Placement;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RunRules;
import java.util.List;
import java.util.function.Predicate;

/**
 * What a workload's own spec, such as a Job's failure policy or its volumes, allows Fusebox to do to its pods. The
 * rules for a job's recovery ask this before they replace or move a pod, because an eviction can count as a failure and
 * so end the whole workload.
 */
public final class WorkloadLimits {
    private WorkloadLimits() {}

    /**
     * Returns whether the workload survives the eviction of this many pods. When its controller recreates all pods
     * after one eviction, they count as one. A pod that already terminates costs nothing more.
     */
    public static boolean survivesEvictions(PodFact pod, int evictions) {
        RunRules rules = pod.command().rules();
        return !pod.live() || rules.newPod().evictionsLeft() >= (rules.recreatesAllPods() ? 1 : evictions);
    }

    /**
     * Returns whether a hand-over would bring new pods, and leave the workload alive. Unless the controller recreates
     * all pods, each exit spends a retry, and a container that has restarted shows that exits bring no new pod.
     *
     * @param oneExits whether a single pod is known as the cause, and so exits alone
     */
    public static boolean affordsNewPods(List<PodFact> pods, boolean oneExits) {
        boolean restartsInPlace = pods.stream().anyMatch(pod -> pod.containers().restarts() > 0);
        int exits = oneExits ? 1 : pods.size();
        return holdsForAll(
                pods,
                rules -> rules.recreatesAllPods()
                        ? rules.newPod().failuresLeft() > 0
                        : !restartsInPlace && rules.newPod().failuresLeft() >= exits);
    }

    /** Returns whether the workload survives if all these pods exit that many times. */
    static boolean survivesExits(List<PodFact> pods, long times) {
        return holdsForAll(
                pods, rules -> rules.newPod().failuresLeft() >= times * (rules.recreatesAllPods() ? 1 : pods.size()));
    }

    /** Returns whether the workload ends when its commands exit with {@link HandOver#GIVEN_UP_CODE}. */
    static boolean canBeGivenUp(List<PodFact> pods) {
        return holdsForAll(pods, rules -> rules.fatalCodes().contains(HandOver.GIVEN_UP_CODE));
    }

    /** Returns whether the workload survives the pod's eviction, and its template allows another node. */
    static boolean canLeaveNode(PodFact pod) {
        return survivesEvictions(pod, 1) && placement(pod) != Placement.PINNED;
    }

    /** Returns how closely the pod's template or volumes tie its replacement to the same node. */
    static Placement placement(PodFact pod) {
        return pod.command().rules().newPod().placement();
    }

    /**
     * Returns whether the condition holds for the workload of each pod whose command runs under {@code fusebox-run}.
     */
    static boolean holdsForAll(List<PodFact> pods, Predicate<RunRules> condition) {
        return pods.stream()
                .map(PodFact::command)
                .filter(CommandFact::supervised)
                .map(CommandFact::rules)
                .allMatch(condition);
    }
}
