package dev.fusebox.operator.repair;

import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.RemediationPolicy;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.ReleaseRule;
import dev.fusebox.operator.rules.Situation;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** One piece of work at the API server. The worker does one at a time. */
public sealed interface Job {
    /**
     * Carry out the situation's action, if the rules still allow it.
     *
     * @param plannedNanos monotonic
     * @param withdrawn whether the planner has since learnt that nothing is left to repair; from any thread
     */
    record Repair(Situation situation, long plannedNanos, BooleanSupplier withdrawn) implements Job {}

    /** Bring the history in the group's status up to date: at first, and after a resume. */
    record UpdateHistory(GroupSpec group) implements Job {}

    /**
     * Undo what was done to a node for the group {@code namespace/name}. A drained node keeps its cordon.
     *
     * @param earlyReason why a node that was taken for bad is given back early
     * @param expired whether its taint has reached the limit, which ends it whatever the group's spec says
     */
    record Release(
            String group,
            NodeFact node,
            ReleaseRule rule,
            boolean drained,
            Optional<String> earlyReason,
            boolean expired)
            implements Job {
        /** Returns whether the rules allow it, for the node as it was planned. */
        public boolean isDue(RemediationPolicy policy, Instant now) {
            Optional<BadNodeMark> bad = BadNodeMark.of(node);
            if (bad.isPresent() && (earlyReason.isPresent() || !node.tainted())) {
                return !node.excluded();
            }
            return drained
                    || expired
                    || (rule.allows(node, policy)
                            && bad.filter(mark -> now.isBefore(mark.until())).isEmpty());
        }
    }

    /** Ask whether the operator has a right that the chart's {@code value} gives. No namespace means its own. */
    record Ask(String verb, String resource, String namespace, String value) implements Job {}
}
