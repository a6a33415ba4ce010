package dev.fusebox.operator.health.model;

import dev.fusebox.operator.rules.Action;

/** A change of a member, a node or an action. Emitted once, when it happens. */
public sealed interface HealthEvent {
    /** A member has a vote against it, but no verdict. */
    record Suspected(String name) implements HealthEvent {}

    /** A verdict declared a member failed. */
    record Failed(Case opened) implements HealthEvent {}

    /** A failed member is back in an intact group. */
    record Recovered(Case closed) implements HealthEvent {}

    /**
     * The group has waited for members for longer than the startup grace period.
     *
     * @param what the awaited members, for display
     */
    record Waits(String what) implements HealthEvent {}

    /**
     * A member's pod ended in failure.
     *
     * @param how the reason, for display
     */
    record Ended(String name, String how) implements HealthEvent {}

    /** Fusebox leaves the commands to their controller. {@code what} consists of whole sentences. */
    record SteppedAside(String what) implements HealthEvent {}

    /** A member left as planned. */
    record Left(String name) implements HealthEvent {}

    /**
     * An action is charged to the budget and about to be carried out.
     *
     * @param why the reason, for display
     */
    record ActionPlanned(Action action, String why) implements HealthEvent {}

    /**
     * An action was carried out.
     *
     * @param result how it ended, one CamelCase word
     * @param detail for display; may be empty
     */
    record ActionTaken(Action action, String result, String detail) implements HealthEvent {}

    /**
     * An action that settings and evidence call for is not carried out.
     *
     * @param reason the reason of the blocking rule, CamelCase
     * @param detail for display, with the figures
     */
    record ActionSkipped(Action action, String reason, String detail) implements HealthEvent {}

    /** All rules allow an action, and mode is DryRun. */
    record DryRun(Action action) implements HealthEvent {}

    /**
     * Fusebox cordoned or tainted a node.
     *
     * @param why the reason, for display
     */
    record NodeCordoned(String node, String nodeUid, String why) implements HealthEvent {}

    /** Fusebox removed its own cordon or taint. */
    record NodeUncordoned(String node, String nodeUid, String why) implements HealthEvent {}

    /**
     * An agent was quarantined: its messages are refused for a while.
     *
     * @param name the pod's name
     */
    record ReporterQuarantined(String name, String why) implements HealthEvent {}
}
