package dev.fusebox.operator.health.ladder;

/** The steps of the ladder, from the lowest. The status stores their names. */
public enum Step {
    RESTART,
    NEW_POD,
    ANOTHER_NODE,
    HAND_OVER
}
