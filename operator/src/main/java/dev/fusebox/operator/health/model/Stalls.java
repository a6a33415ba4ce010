package dev.fusebox.operator.health.model;

import dev.fusebox.operator.health.model.RemediationView.Stall;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps the stall that a group shows: the one with the earliest {@link Source}, in whatever order they are added. */
public record Stalls(Source source, Optional<Stall> first) {
    /** No stall. */
    public static final Stalls NONE = new Stalls(Source.NONE, Optional.empty());

    /** The checks that find stalls, by precedence. Several of them report the same {@link Stall.Kind}. */
    public enum Source {
        MANUAL_REFORM,
        BUDGET,
        BLOCKED_ACTION,
        STUCK_POD,
        UNREACHABLE_AGENTS,
        NODE_GRANT,
        RIGHTS,
        SIZE_LIMIT,
        GIVEN_UP,
        UNSCHEDULABLE_PODS,
        WRAPPED_COMMANDS,
        LIFELESS_RESTART,
        HELD_UP_PODS,
        LONG_WAIT,
        LONG_START,
        BLOCKED_REPAIR,
        NONE
    }

    /** Adds the result of a check, which runs only if its stall would be shown. */
    public Stalls with(Source other, Supplier<Optional<Stall>> check) {
        Optional<Stall> found = other.compareTo(source) < 0 ? check.get() : Optional.empty();
        return found.isPresent() ? new Stalls(other, found) : this;
    }
}
