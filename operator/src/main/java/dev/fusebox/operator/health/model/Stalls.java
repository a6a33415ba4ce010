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
        /** A pod has an agent older than 0.6.0, which turns all repairs off. */
        OLD_AGENTS,
        /**
         * Under {@code reform: Manual}, a failed group waits for a person to set the annotation
         * {@code fusebox.dev/resume}.
         */
        MANUAL_REFORM,
        /** A member needs a repair, and the group has used up its allowed number. */
        BUDGET,
        /**
         * A PodDisruptionBudget refuses a repair, or a back-off or the limit on the number of repairs delays a pod's
         * replacement.
         */
        BLOCKED_ACTION,
        /** A pod that the job needs cannot finish terminating. */
        STUCK_POD,
        /**
         * Most agents do not reach the operator, or each other. A pod's silence then does not show that it has failed,
         * so no silent pod is replaced.
         */
        UNREACHABLE_AGENTS,
        /** The operator lacks the RBAC right to watch something. */
        RIGHTS,
        /** The group has more pods, or the operator more agents, than is supported. */
        SIZE_LIMIT,
        /** The job's command keeps failing in the same way. */
        GIVEN_UP,
        /** Pods that the group needs fit no node. */
        UNSCHEDULABLE_PODS,
        /** Something keeps the supervisors from starting the job's command. */
        WRAPPED_COMMANDS,
        /** The job shows no sign of life after its restart. */
        LIFELESS_RESTART,
        /** The workload creates no further pod until its first one is Ready. */
        HELD_UP_PODS,
        /** One rank has had several new pods, and the job still does not run. */
        USELESS_REPLACEMENTS,
        /** The commands under {@code fusebox-run} have waited too long to start, for any other reason. */
        LONG_WAIT,
        /** A member's application takes too long to start. */
        LONG_START,
        /** A rule has blocked the repair of a failed member for a long time. */
        BLOCKED_REPAIR,
        /** The spec asks for actions on nodes, which an administrator has not allowed for the group's namespace. */
        NODE_GRANT,
        /** The operator lacks the RBAC right for a repair that the spec asks for. */
        REPAIR_RIGHTS,
        NONE;

        /** Returns whether the check finds its stall before any repair is needed. */
        boolean looksAhead() {
            return this == NODE_GRANT || this == REPAIR_RIGHTS;
        }
    }

    /** Adds the result of a check, which runs only if its stall would be shown. */
    public Stalls with(Source other, Supplier<Optional<Stall>> check) {
        Optional<Stall> found = other.compareTo(source) < 0 ? check.get() : Optional.empty();
        return found.isPresent() ? new Stalls(other, found) : this;
    }
}
