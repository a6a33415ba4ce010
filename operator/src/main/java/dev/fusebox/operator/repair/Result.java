package dev.fusebox.operator.repair;

import dev.fusebox.operator.rules.Reason;
import java.util.Optional;

/**
 * What the repair worker reports back to the planner after one {@link Task}, such as an attempt to evict a pod or to
 * taint a node. The planner decides from it whether to try again, and what the status and events show.
 *
 * @param outcome what came of the request, as the status and metrics name it; empty if no request is known to have had
 *     an effect
 * @param blockedBy the obstacle that kept the worker from its aim, if there was one
 */
public record Result(String outcome, Optional<Reason> blockedBy) {
    public static final Result DONE = new Result("Done", Optional.empty());
    /** The pod or node no longer existed. */
    public static final Result TARGET_GONE = new Result("TargetGone", Optional.empty());
    /** The pod's agent refused the order to restart the pod's containers. */
    public static final Result DISOBEYED = new Result("Disobeyed", Optional.of(Reason.RESTART_REFUSED));
    /** The action was allowed, but the group's mode is DryRun, so it is only reported. */
    public static final Result DRY_RUN = new Result("", Optional.empty());

    /** Returns the result of an attempt that an obstacle has stopped. */
    public static Result blocked(Reason reason) {
        return new Result("", Optional.of(reason));
    }
}
