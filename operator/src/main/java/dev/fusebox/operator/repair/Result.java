package dev.fusebox.operator.repair;

import dev.fusebox.operator.rules.Reason;
import java.util.Optional;

/**
 * How a job ended.
 *
 * @param outcome of the action's request, as status and metrics show it; empty if none is known to have had an effect
 * @param blockedBy why the job's aim was not reached
 */
public record Result(String outcome, Optional<Reason> blockedBy) {
    public static final Result DONE = new Result("Done", Optional.empty());
    public static final Result TARGET_GONE = new Result("TargetGone", Optional.empty());
    public static final Result DISOBEYED = new Result("Disobeyed", Optional.of(Reason.RESTART_REFUSED));
    public static final Result DRY_RUN = new Result("", Optional.empty());

    /** Returns the result of a job that did nothing, for that reason. */
    public static Result blocked(Reason reason) {
        return new Result("", Optional.of(reason));
    }
}
