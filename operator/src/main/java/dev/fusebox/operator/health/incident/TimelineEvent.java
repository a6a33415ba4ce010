package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.rules.Reason;

/** The points of an incident's timeline, in their usual order. docs/reference/incidents.md explains them. */
public enum TimelineEvent {
    LAST_PROGRESS,
    LAST_HEARD,
    COMMAND_FAILED,
    SUSPECTED,
    HANG_REPORTED,
    FIRST_NOTIFIED,
    LAST_NOTIFIED,
    RECORDED,
    COMMANDS_ENDED,
    REPAIRED,
    NEXT_EPOCH,
    INTACT,
    COMMANDS_STARTED,
    FIRST_PROGRESS,
    FIRST_STEP;

    private final String word = Reason.camelCase(name());

    /** Returns the event's name in the status. */
    public String word() {
        return word;
    }
}
