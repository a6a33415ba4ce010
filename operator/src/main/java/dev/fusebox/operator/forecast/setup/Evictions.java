package dev.fusebox.operator.forecast.setup;

import dev.fusebox.operator.facts.DisruptionBudget;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WorkloadGap;
import dev.fusebox.operator.rules.Reason;
import java.util.List;
import java.util.Optional;

/**
 * Predicts whether the PodDisruptionBudgets would let Fusebox evict a failed pod of a group. The forecast of what a
 * fault would do needs this, because it must not promise a new pod when Kubernetes would refuse to evict the old one.
 * When both components are empty, the eviction would be allowed. Pure.
 *
 * @param refusal present if the eviction would always be refused; it tells the user which setting to change
 * @param uncertainty present if the answer is not known; the forecast then shows this instead of promising a new pod
 */
public record Evictions(Optional<WorkloadGap> refusal, Optional<Consequence> uncertainty) {
    private static final Evictions ALLOWED = new Evictions(Optional.empty(), Optional.empty());

    /**
     * Judges the pod that is hardest to evict. Linear in pods times budgets.
     *
     * @param read the budgets of the pods' namespace; empty if they could not be read
     * @param groupReadiness whether a failure makes all pods unready
     */
    public static Evictions of(Optional<List<DisruptionBudget>> read, List<PodFact> pods, boolean groupReadiness) {
        if (read.isEmpty()) {
            return uncertain(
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
            // A budget's status may date from a time at which not all pods existed, so the larger count is used.
            long size = Math.max(
                    budget.expectedPods(), pods.stream().filter(budget::selects).count());
            // When a budget wants all its pods healthy, or is broken (Kubernetes cannot count its pods), it refuses
            // every eviction. The exception is a budget that always lets unready pods go.
            if (!budget.releasesUnready() && (budget.broken() || budget.desiredHealthy() >= size)) {
                return refused(
                        "The PodDisruptionBudget " + budget.name()
                                + " allows no eviction, so Fusebox cannot replace a pod. Set its minAvailable to a number below that of its pods, or delete it.");
            }
        }
        // When a failure makes all pods unready, a budget that allows a disruption now may refuse it then, unless it
        // always lets unready pods go.
        return budgets.stream()
                        .allMatch(budget -> budget.allowsDisruption() && (budget.releasesUnready() || !groupReadiness))
                ? ALLOWED
                : uncertain("A PodDisruptionBudget may refuse the eviction, depending on which pods are ready.", "");
    }

    /** Returns whether the budgets are known to let one pod go, even a ready one. */
    public boolean allowed() {
        return equals(ALLOWED);
    }

    /** Returns the refusal in the form in which the rules for repairs name an obstacle. */
    public Optional<Reason> obstacle() {
        return refusal.map(_ -> Reason.PDB_BLOCKED);
    }

    private static Evictions refused(String why) {
        return new Evictions(Optional.of(new WorkloadGap(WorkloadGap.Kind.EVICTIONS_REFUSED, why)), Optional.empty());
    }

    private static Evictions uncertain(String why, String improve) {
        return new Evictions(Optional.empty(), Optional.of(Consequence.unknown(why, improve)));
    }
}
