package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.rules.Removal;
import java.util.Map;
import java.util.Optional;

/**
 * What the planner has found at its last review, as input for the next decision.
 *
 * @param lost the pods that hold the job up and do not answer, by UID
 * @param refused the removal for a failure of the program, if it cannot be made
 * @param underWay whether a repair is allowed, or has only an obstacle that passes by itself
 */
public record RepairResults(Map<String, Removal> lost, Optional<Removal> refused, boolean underWay) {
    public static final RepairResults NONE = new RepairResults(Map.of(), Optional.empty(), false);
}
