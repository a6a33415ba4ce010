package dev.fusebox.operator.status;

import io.fabric8.kubernetes.api.model.Condition;

/**
 * A condition before it has its time.
 *
 * @param about the one member that the message is about, which then begins with it; empty if it is about the group
 */
record ConditionDraft(String type, String status, String reason, String message, String about) {
    /** What the API server takes of a message. */
    static final int MAX_MESSAGE = 1_024;

    ConditionDraft {
        message = message.length() <= MAX_MESSAGE ? message : message.substring(0, MAX_MESSAGE - 3) + "...";
    }

    static ConditionDraft yes(String type, String reason, String message) {
        return new ConditionDraft(type, "True", reason, message, "");
    }

    static ConditionDraft no(String type, String reason, String message) {
        return new ConditionDraft(type, "False", reason, message, "");
    }

    static ConditionDraft unknown(String type, String reason, String message) {
        return new ConditionDraft(type, "Unknown", reason, message, "");
    }

    /** What speaks against a member. */
    static ConditionDraft against(String member, String type, String reason, String message) {
        return new ConditionDraft(type, "False", reason, member + ": " + message, member);
    }

    /**
     * Whether the standing condition may keep its message. What a rule says about a member carries figures that move with every look;
     * those of the first time stay while reason and member do, for a status is written for what happened and not for the passing of time.
     */
    boolean repeats(Condition existing) {
        return !about.isEmpty()
                && reason.equals(existing.getReason())
                && status.equals(existing.getStatus())
                && existing.getMessage() != null
                && existing.getMessage().startsWith(about + ": ");
    }
}
