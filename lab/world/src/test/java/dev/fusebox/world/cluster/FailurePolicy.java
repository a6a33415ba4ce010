package dev.fusebox.world.cluster;

/**
 * What a workload's manifest says about failures. Only a Job and a JobSet have the limits.
 *
 * @param restartsContainers false for {@code restartPolicy: Never}
 * @param perIndex whether the limit is {@code backoffLimitPerIndex}, with {@code maxFailedIndexes: 0}
 * @param ignoresDisruptions whether it has a podFailurePolicy that does so, and therefore waits for terminating pods
 * @param maxRestarts that of a JobSet; 0 for a Job
 */
public record FailurePolicy(
        boolean restartsContainers, int backoffLimit, boolean perIndex, boolean ignoresDisruptions, int maxRestarts) {
    private static final int MANY = 1_000;

    /** Returns a policy under which the workload never fails. */
    public static FailurePolicy unlimited(SimOwner owner) {
        return owner == SimOwner.RESTARTING_JOB_SET
                ? new FailurePolicy(true, 0, false, false, MANY)
                : new FailurePolicy(true, MANY, true, true, 0);
    }

    String jobFields() {
        return (perIndex ? "'maxFailedIndexes':0,'backoffLimitPerIndex':" : "'backoffLimit':")
                + backoffLimit
                + (ignoresDisruptions
                        ? ",'podFailurePolicy':{'rules':[{'action':'Ignore','onPodConditions':[{'type':'DisruptionTarget'}]}]}"
                        : "");
    }
}
