package dev.fusebox.operator.health.model;

import dev.fusebox.operator.rules.Action;

/**
 * Something that has happened to a group's member, to a node or to a repair, and that the user should learn of. The
 * classes that decide return these values, and the operator turns them into Kubernetes events. Each is emitted once,
 * when it happens. A component {@code name} is a pod's name, and an action is a repair of a pod or a node.
 */
public sealed interface HealthEvent {
    /** A member cannot be reached by a peer that watches it, but has not been declared failed. */
    record Suspected(String name) implements HealthEvent {}

    /** The group's agents have declared a member failed. */
    record Failed(Case opened) implements HealthEvent {}

    /** A failed member runs with the rest of its group again. */
    record Recovered(Case closed) implements HealthEvent {}

    /**
     * The group has waited for members for longer than its {@code startupGraceSeconds}.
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

    /**
     * Fusebox cannot help this job, as when a pod has no agent, so its commands run as they would without Fusebox.
     *
     * @param what whole sentences, for display
     */
    record SteppedAside(String what) implements HealthEvent {}

    /** A member left as planned. */
    record Left(String name) implements HealthEvent {}

    /**
     * An action has been counted against the number of repairs that the group may have, and is about to be carried out.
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
     * The group's spec asks for an action after this failure, but a safety rule blocks it.
     *
     * @param reason the reason of the blocking rule, CamelCase
     * @param detail for display, with the figures
     */
    record ActionSkipped(Action action, String reason, String detail) implements HealthEvent {}

    /** All rules allow an action, but it is only reported, because the group's mode is DryRun. */
    record DryRun(Action action) implements HealthEvent {}

    /**
     * Fusebox cordoned or tainted a node.
     *
     * @param why the reason, for display
     */
    record NodeCordoned(String node, String nodeUid, String why) implements HealthEvent {}

    /**
     * Fusebox has marked a failed pod unready, and so taken it out of its Services.
     *
     * @param why the reason, for display
     */
    record LeftServices(Action mark, String why) implements HealthEvent {}

    /** A pod that Fusebox had marked unready serves again, after that many seconds. */
    record BackInServices(Action mark, long seconds) implements HealthEvent {}

    /** Fusebox removed its own cordon or taint. */
    record NodeUncordoned(String node, String nodeUid, String why) implements HealthEvent {}

    /**
     * A pod's agent has sent too many invalid or excess messages, so the operator refuses it for a while.
     *
     * @param name the pod's name
     */
    record ReporterQuarantined(String name, String why) implements HealthEvent {}
}
