package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Removal;
import dev.fusebox.operator.rules.RepairHistory;
import java.util.Map;
import java.util.Optional;

/**
 * What has become of the repairs, which are evictions of pods and taints of nodes, that the {@link RecoveryTable} has
 * ordered to recover a job. The repair planner reports this back, so that the table can wait for a repair, or choose
 * another remedy.
 *
 * @param refused the replacement of a pod that was ordered after a failure of the job's program, if a rule for repairs
 *     or the API server has refused it
 * @param underWay whether a repair is being made, or is delayed only by something that passes by itself within a minute
 * @param made the group's recent repairs, by this leader of the operator or an earlier one; empty if the status has
 *     none
 * @param taintedNodes by name, the nodes that are tainted because a pod of any group has failed there
 */
public record RepairResults(
        Optional<Removal> refused,
        boolean underWay,
        Optional<RepairHistory> made,
        Map<String, BadNodeMark> taintedNodes) {
    public static final RepairResults NONE = new RepairResults(Optional.empty(), false, Optional.empty(), Map.of());
}
