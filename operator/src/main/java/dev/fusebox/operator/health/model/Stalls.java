package dev.fusebox.operator.health.model;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Chooses the reason that a group's condition Stalled shows. A stall is a reason why the group cannot go on without a
 * person. Several checks in different parts of the operator can find one at the same time, but the condition has room
 * for one. The stall with the earliest {@link Source} wins, in whatever order the checks run.
 *
 * @param source the check that found the winning stall
 * @param first the winning stall; empty if no check has found one
 */
public record Stalls(Source source, Optional<Stall> first) {
    /** No stall. */
    public static final Stalls NONE = new Stalls(Source.NONE, Optional.empty());

    /** The checks that find stalls, by precedence. Several of them report the same {@link Stall.Kind}. */
    public enum Source {
        /** The group waits for its resume annotation. */
        MANUAL_REFORM,
        /** The group has used up its allowed number of repairs. */
        BUDGET,
        /** A PodDisruptionBudget refuses an action, or a back-off or the group's budget delays a replacement. */
        BLOCKED_ACTION,
        /** A pod that the job needs cannot finish terminating. */
        STUCK_POD,
        /** Most agents in the pods do not reach the operator, or each other, so no pod is replaced as lost. */
        UNREACHABLE_AGENTS,
        /** The spec asks for actions on nodes, which the group's namespace is not granted. */
        NODE_GRANT,
        /** The operator lacks an RBAC right. */
        RIGHTS,
        /** The group has more pods, or the operator more agents, than is supported. */
        SIZE_LIMIT,
        /** The job's command keeps failing in the same way. */
        GIVEN_UP,
        /** Pods that the group needs fit no node. */
        UNSCHEDULABLE_PODS,
        /** Something keeps the commands under {@code fusebox-run} from starting. */
        WRAPPED_COMMANDS,
        /** The job shows no sign of life after its restart. */
        LIFELESS_RESTART,
        /** The workload creates no further pod until its first one is Ready. */
        HELD_UP_PODS,
        /** The commands under {@code fusebox-run} have waited too long to start, for any other reason. */
        LONG_WAIT,
        /** A member's application takes too long to start. */
        LONG_START,
        /** A rule has blocked the repair of a failed member for a long time. */
        BLOCKED_REPAIR,
        NONE
    }

    /** Adds the result of a check, which runs only if its stall would be shown. */
    public Stalls with(Source other, Supplier<Optional<Stall>> check) {
        Optional<Stall> found = other.compareTo(source) < 0 ? check.get() : Optional.empty();
        return found.isPresent() ? new Stalls(other, found) : this;
    }
}
