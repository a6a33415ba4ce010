package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.rules.Reason;

/**
 * The stages of a failure and of the job's recovery, in their usual order. An incident in the FailureGroup's status has
 * a timeline with the time of each stage that was observed.
 */
public enum TimelineEvent {
    /** The job's last training step before the burn, or else its last known progress. */
    LAST_PROGRESS,
    /** The last sign of life of the member that became unreachable. */
    LAST_HEARD,
    /** The command with the first error began to fail. */
    COMMAND_FAILED,
    /** Another pod's agent first stated that it could not reach the failed member. */
    SUSPECTED,
    /** The operator learnt that the job hangs. */
    HANG_REPORTED,
    /** The epoch ended, and the first agent notified its application. */
    FIRST_NOTIFIED,
    /** Of the surviving members that reported in time, the last notified its application. */
    LAST_NOTIFIED,
    /** The operator learnt that the epoch had ended. */
    RECORDED,
    /** The failed pod was marked unready, and so left its Services. */
    LEFT_SERVICES,
    /** The operator saw that the failed pod of a service was unready or deleted, without a mark. */
    UNREADY,
    /** The commands in the surviving pods had ended. */
    COMMANDS_ENDED,
    /** The operator had carried out a repair, such as an eviction. */
    REPAIRED,
    /** The marked pod was ready again. */
    BACK_IN_SERVICES,
    /** The next epoch began to form. */
    NEXT_EPOCH,
    /** All members had joined the new epoch. */
    INTACT,
    /** All pods that the group still expected were healthy members. */
    WHOLE,
    /** The supervisors of all members ran their commands again. */
    COMMANDS_STARTED,
    /** A job that reports no training steps worked again, as its PyTorch processes or its network traffic showed. */
    FIRST_PROGRESS,
    /** A member reported its first training step of the new epoch. */
    FIRST_STEP;

    private final String word = Reason.camelCase(name());

    /** Returns the event's name in the status. */
    public String word() {
        return word;
    }
}
