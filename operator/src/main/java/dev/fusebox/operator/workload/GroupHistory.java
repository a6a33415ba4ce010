package dev.fusebox.operator.workload;

import dev.fusebox.api.v1alpha1.FailureGroup;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import java.util.Objects;
import java.util.Optional;

/**
 * What a group's stored status says about its past.
 *
 * @param complete whether the status shows that the pods have ended. Until then, an incident may still be written
 */
public record GroupHistory(boolean hasIncidents, boolean complete) {
    /** Reads a group, which may have no status. */
    public static GroupHistory of(FailureGroup group) {
        Optional<FailureGroupStatus> status = Optional.ofNullable(group.getStatus());
        return new GroupHistory(
                status.filter(its -> !its.incidents.isEmpty()).isPresent(),
                status.map(its -> its.members)
                        .filter(members -> Objects.equals(members.selected, 0))
                        .isPresent());
    }
}
