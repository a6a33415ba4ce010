package dev.fusebox.world.cluster;

import java.util.ArrayList;
import java.util.List;

/**
 * What a workload's manifest says about failures. Only a Job and a JobSet have the limits.
 *
 * @param restartsContainers false for {@code restartPolicy: Never}
 * @param perIndex whether the limit is {@code backoffLimitPerIndex}, with {@code maxFailedIndexes: 0}
 * @param ignoresDisruptions whether it has a podFailurePolicy that does so, and therefore waits for terminating pods
 * @param maxRestarts that of a JobSet; 0 for a Job
 * @param endsAtGiveUp whether its rules fail the whole workload when a pod exits with {@link #GIVEN_UP}
 */
public record FailurePolicy(
        boolean restartsContainers,
        int backoffLimit,
        boolean perIndex,
        boolean ignoresDisruptions,
        int maxRestarts,
        boolean endsAtGiveUp) {
    public static final FailurePolicy RECOMMENDED_JOB_SET = SampleManifests.ofJobSet("jobset.yaml");
    public static final FailurePolicy RECOMMENDED_JOB = SampleManifests.ofJob("job.yaml");

    /** The exit code by which Fusebox gives a job up. */
    static final int GIVEN_UP = 119;

    private static final int MANY = 1_000;

    /** Creates a policy that declares no exit code fatal. */
    public FailurePolicy(
            boolean restartsContainers,
            int backoffLimit,
            boolean perIndex,
            boolean ignoresDisruptions,
            int maxRestarts) {
        this(restartsContainers, backoffLimit, perIndex, ignoresDisruptions, maxRestarts, false);
    }

    /** Returns a policy under which the workload never fails. */
    public static FailurePolicy unlimited(SimOwner owner) {
        return owner == SimOwner.RESTARTING_JOB_SET
                ? new FailurePolicy(true, 0, false, false, MANY)
                : new FailurePolicy(true, MANY, true, true, 0);
    }

    String jobFields() {
        List<String> rules = new ArrayList<>();
        if (ignoresDisruptions) {
            rules.add("{'action':'Ignore','onPodConditions':[{'type':'DisruptionTarget'}]}");
        }
        if (endsAtGiveUp) {
            rules.add("{'action':'FailJob','onExitCodes':{'operator':'In','values':[" + GIVEN_UP + "]}}");
        }
        return (perIndex ? "'maxFailedIndexes':0,'backoffLimitPerIndex':" : "'backoffLimit':")
                + backoffLimit
                + ",'template':{'spec':{'restartPolicy':'" + (restartsContainers && !perIndex ? "OnFailure" : "Never")
                + "'}}"
                + (rules.isEmpty() ? "" : ",'podFailurePolicy':{'rules':[" + String.join(",", rules) + "]}");
    }

    String jobSetFields() {
        return "'maxRestarts':" + maxRestarts
                + (endsAtGiveUp ? ",'rules':[{'action':'FailJobSet','onJobFailureReasons':['PodFailurePolicy']}]" : "");
    }
}
