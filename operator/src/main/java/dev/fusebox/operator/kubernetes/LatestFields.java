package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.TimeLostStatus;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.client.utils.Serialization;

/** The fields of a status that release 0.3.0 does not know. Pure. */
final class LatestFields {
    private LatestFields() {}

    static boolean areIn(FailureGroupStatus status) {
        return status.protection != null
                || status.problems != null
                || (status.hang != null && status.hang.since != null)
                || (status.timeLost != null && areIn(status.timeLost));
    }

    private static boolean areIn(TimeLostStatus lost) {
        return lost.measuredInterruptions != null
                || lost.remainder != null
                || lost.hangs != null
                || (lost.ongoing != null && lost.ongoing.awaitsProgress != null);
    }

    /** Returns a copy without them. The original may share parts with a cached group, so it is not changed. */
    static FailureGroupStatus without(FailureGroupStatus original) {
        FailureGroupStatus status = StatusComposer.summary(original);
        status.problems = null;
        status.fence = null;
        status.recovery = null;
        status.protection = null;
        if (status.hang != null) {
            status.hang = Serialization.clone(status.hang);
            status.hang.since = null;
            status.hang.seconds = null;
        }
        if (status.timeLost != null) {
            status.timeLost = Serialization.clone(status.timeLost);
            status.timeLost.measuredInterruptions = null;
            status.timeLost.remainder = null;
            status.timeLost.hangs = null;
            if (status.timeLost.ongoing != null) {
                status.timeLost.ongoing.awaitsProgress = null;
            }
        }
        return status;
    }
}
