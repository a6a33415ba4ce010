package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.operator.status.GroupEvent;
import java.util.Optional;

/**
 * What to do for a workload.
 *
 * @param problem the warning for the workload's author
 */
public record WorkloadPlan(Optional<Write> write, Optional<GroupEvent> problem) {
    static final WorkloadPlan NOTHING = new WorkloadPlan(Optional.empty(), Optional.empty());

    /** A request that changes a FailureGroup. */
    public sealed interface Write {}

    /** Creates the group. */
    public record Create(String name, int size, JsonNode document) implements Write {}

    /** Sends a merge patch. */
    public record Update(String name, JsonNode patch) implements Write {}

    static WorkloadPlan warn(GroupEvent problem) {
        return new WorkloadPlan(Optional.empty(), Optional.of(problem));
    }
}
