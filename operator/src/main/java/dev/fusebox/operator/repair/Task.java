package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.job.recovery.Reopening;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.ReleaseRule;
import dev.fusebox.operator.rules.Situation;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * One piece of work that the {@link RepairPlanner} hands to the repair worker, which sends the requests to the API
 * server and reports a {@link Result}. The worker does one at a time.
 */
public sealed interface Task {
    /**
     * Carries out one action on a failed pod or its node, such as an eviction or a taint. The planner has decided from
     * its caches, so the worker reads the objects anew, and acts only if the rules still allow it.
     *
     * @param situation the action, with the facts on which it was decided
     * @param plannedNanos when it was decided, on the monotonic clock; the worker does not act on an old plan
     * @param withdrawn whether the planner has since learnt that nothing is left to repair; safe from any thread
     */
    record Repair(Situation situation, long plannedNanos, BooleanSupplier withdrawn) implements Task {}

    /**
     * Writes the group's history of repairs, {@code status.repairs}, from which its budget of repairs
     * ({@code maxActions}) is counted. That is needed when the status has none yet, and when a person has reset the
     * budget by giving the group's resume annotation a new value.
     */
    record UpdateHistory(GroupSpec group) implements Task {}

    /**
     * Gives back a node that Fusebox has cordoned, tainted or handed to another tool for repair.
     *
     * @param group the {@code namespace/name} of the FailureGroup for which that was done
     * @param rule for how long the node has been healthy, and how often it has recovered and failed again. Each such
     *     relapse doubles the time for which it must be healthy, up to a limit
     * @param drained whether a person is draining the node, so that it keeps its cordon and loses only the annotation
     *     by which Fusebox holds it
     * @param early why a bad node, which was tainted because a job kept failing there, is given back before its
     *     taint's time is over, for example because a pod of the job fits no other node; empty if it is not
     * @param expired whether the taint has lasted as long as the administrator allows, which ends it whatever the
     *     group's spec says
     */
    record Release(
            String group, NodeFact node, ReleaseRule rule, boolean drained, Optional<Reopening> early, boolean expired)
            implements Task {
        /**
         * Returns whether the node, as the planner saw it, may be released now. When a bad node is wanted back early,
         * or its taint has been removed, it is released at once unless it has opted out of repairs. A drained node and
         * an expired taint do not wait either. Any other node must have been healthy for long enough, and a bad node
         * must also have reached the end of its taint's time.
         */
        public boolean isDue(RemediationPolicy policy, Instant now) {
            Optional<BadNodeMark> bad = BadNodeMark.of(node);
            if (bad.isPresent() && (early.isPresent() || !node.tainted())) {
                return !node.excluded();
            }
            return drained
                    || expired
                    || (rule.allows(node, policy)
                            && bad.filter(mark -> now.isBefore(mark.until())).isEmpty());
        }

        /** Returns the node's record after the release. When a person has removed a bad node's taint, it is cleared. */
        public NodeRecord recordAfter(Instant now) {
            NodeRecord record = node.record();
            if (BadNodeMark.of(node).isEmpty()) {
                return record.with(now, NodeRecord.What.UNREADY, group);
            }
            if (!node.tainted()) {
                return record.cleared();
            }
            return early.filter(Reopening::waitedForRoom).isPresent()
                    ? record.with(now, NodeRecord.What.NO_ROOM, group)
                    : record;
        }
    }

    /**
     * Stores a node's record, and gives the node the taint that makes it the scheduler's last choice, or removes that.
     *
     * @param node as the planner saw it; nothing is written if it has changed since
     * @param avoidedFor the {@code namespace/name} of the group whose pod has left the node, if it shall have that
     *     taint
     */
    record WriteRecord(NodeFact node, NodeRecord record, Optional<String> avoidedFor) implements Task {}

    /**
     * Asks the API server whether the operator has an RBAC right, so that a missing one is reported before a repair
     * needs it.
     *
     * @param namespace where the right is needed; empty for the operator's own namespace
     * @param value the setting of the Helm chart that grants the right
     */
    record Ask(String verb, String resource, String namespace, String value) implements Task {}
}
