package dev.fusebox.operator.forecast;

import dev.fusebox.operator.roster.DisruptionBudget;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.WorkloadGap;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Optional;

/**
 * What the PodDisruptionBudgets would answer to the eviction of a failed pod. Pure.
 *
 * @param refusal present if a budget refuses for good
 * @param doubt present if the answer is not known; it then stands for the promise
 */
record Evictions(Optional<WorkloadGap> refusal, Optional<Consequence> doubt) {
    private static final Evictions ALLOWED = new Evictions(Optional.empty(), Optional.empty());

    /**
     * Judges the pod that is hardest to evict. Linear in pods times budgets.
     *
     * @param read empty if the budgets could not be read
     * @param groupReadiness whether a failure makes all pods unready
     */
    static Evictions of(Optional<List<DisruptionBudget>> read, List<PodFact> pods, boolean groupReadiness) {
        if (read.isEmpty()) {
            return doubtful(
                    "The operator cannot read the disruption budgets, which may refuse the eviction.",
                    "Check that the operator may list PodDisruptionBudgets.");
        }
        List<DisruptionBudget> budgets = read.get().stream()
                .filter(budget -> pods.stream().anyMatch(budget::selects))
                .toList();
        if (budgets.size() > 1
                && pods.stream()
                        .anyMatch(pod -> budgets.stream()
                                        .filter(budget -> budget.selects(pod))
                                        .count()
                                > 1)) {
            return refused(
                    "Several PodDisruptionBudgets select one pod, so Kubernetes refuses to evict it, and Fusebox cannot replace it. Keep only one of them.");
        }
        for (DisruptionBudget budget : budgets) {
            // The status may be from a time at which not all pods existed.
            long size = Math.max(
                    budget.expectedPods(), pods.stream().filter(budget::selects).count());
            if (!budget.releasesUnready() && (budget.broken() || budget.desiredHealthy() >= size)) {
                return refused(
                        "The PodDisruptionBudget " + budget.name()
                                + " allows no eviction, so Fusebox cannot replace a pod. Set its minAvailable to a number below that of its pods, or delete it.");
            }
        }
        return budgets.stream()
                        .allMatch(budget -> budget.allowsDisruption() && (budget.releasesUnready() || !groupReadiness))
                ? ALLOWED
                : doubtful("A PodDisruptionBudget may refuse the eviction, depending on which pods are ready.", "");
    }

    /** Returns whether the budgets are known to let one pod go, even a ready one. */
    boolean allowed() {
        return equals(ALLOWED);
    }

    Optional<Reason> obstacle() {
        return refusal.map(any -> Reason.PDB_BLOCKED);
    }

    private static Evictions refused(String why) {
        return new Evictions(Optional.of(new WorkloadGap(WorkloadGap.Kind.EVICTIONS_REFUSED, why)), Optional.empty());
    }

    private static Evictions doubtful(String why, String improve) {
        return new Evictions(Optional.empty(), Optional.of(Consequence.unknown(why, improve)));
    }
}
