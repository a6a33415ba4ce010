package dev.fusebox.operator.kubernetes;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.api.v1alpha1.IncidentStatus;
import io.fabric8.kubernetes.client.utils.Serialization;

/** The fields of a status that release 0.2.0 does not know. Pure. */
final class NewerFields {
    private NewerFields() {}

    static boolean areIn(FailureGroupStatus status) {
        return status.runTime != null
                || status.fence != null
                || status.recovery != null
                || LatestFields.areIn(status)
                || (status.hang != null && status.hang.processes != null)
                || status.incidents.stream().anyMatch(incident -> incident.timeline != null);
    }

    /** Returns a copy without them. The original may share parts with a cached group, so it is not changed. */
    static FailureGroupStatus without(FailureGroupStatus original) {
        FailureGroupStatus status = LatestFields.without(original);
        status.runTime = null;
        if (status.hang != null) {
            status.hang.processes = null;
        }
        status.incidents = status.incidents.stream().map(NewerFields::without).toList();
        return status;
    }

    private static IncidentStatus without(IncidentStatus original) {
        IncidentStatus incident = Serialization.clone(original);
        incident.how = null;
        incident.members = null;
        incident.timeline = null;
        incident.lastStep = null;
        incident.resumedStep = null;
        return incident;
    }
}
