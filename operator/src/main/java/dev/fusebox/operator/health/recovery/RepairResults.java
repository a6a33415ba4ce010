package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import java.util.Map;
import java.util.Optional;

/**
 * What has become of the actions that the {@link RecoveryTable} asked for.
 *
 * @param refused the replacement for a failure of the program, if a rule or the API server has refused it
 * @param underWay whether a repair is being made, or has only an obstacle that passes by itself
 * @param made the group's recent repairs, by this leader or an earlier one; empty if the status has none
 * @param taintedNodes by name, the nodes that are tainted because a pod of this group kept failing there
 */
public record RepairResults(
        Optional<Removal> refused,
        boolean underWay,
        Optional<RepairHistory> made,
        Map<String, BadNodeMark> taintedNodes) {
    public static final RepairResults NONE = new RepairResults(Optional.empty(), false, Optional.empty(), Map.of());
}
