package dev.fusebox.operator.facts;

/**
 * A setting of a workload that defeats its group's protection.
 *
 * @param why whole sentences that name the setting, and what the user can do
 */
public record WorkloadGap(Kind kind, String why) {
    /** What the setting defeats. */
    public enum Kind {
        /** The workload's policy ends it when the first pod is evicted. */
        ENDS_AT_FIRST_REPLACEMENT,
        /** The workload's policy ends it after a few evictions. */
        ENDS_AT_LATER_REPLACEMENT,
        /** The workload allows no retry, so Fusebox only watches its pods. */
        NO_RETRY,
        /** A pod template names its node. */
        PINNED_TO_NODE,
        /** A pod template tolerates the taint of a bad node. */
        TOLERATES_TAINT,
        /** A PodDisruptionBudget refuses every eviction. */
        EVICTIONS_REFUSED,
        /** The profile asks for readiness, which would deadlock. */
        READINESS_NOT_APPLIED
    }
}
