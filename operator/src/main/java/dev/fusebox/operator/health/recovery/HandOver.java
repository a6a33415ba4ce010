package dev.fusebox.operator.health.recovery;

/**
 * The decision to give a job back to its controller, because Fusebox's own remedies do not help. {@link Exits} carries
 * it out.
 *
 * @param why one sentence for the event and the pods' logs
 */
public record HandOver(Rule<?, ?> rule, Manner manner, String why) implements Remedy {

    /** Which commands end, and in which order. */
    enum Manner {
        /** All commands that have run exit. */
        ALL_EXIT,
        /** The command that caused the failure exits first, because a controller judges the first exit that it sees. */
        CAUSE_EXITS_FIRST,
        /** If the controller would replace only the pod that keeps failing, only its command exits. Otherwise all do. */
        CAUSE_MAY_EXIT_ALONE,
        /** Commands that have never run exit too, because they hold the places of new pods. */
        WAITERS_EXIT,
        /** No command exits. Each goes on as it would without Fusebox's labels. */
        ALL_RUN_ON
    }

    @Override
    public Rung rung() {
        return Rung.HAND_OVER;
    }
}
