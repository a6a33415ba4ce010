package dev.fusebox.operator.status;

import io.fabric8.kubernetes.api.model.Condition;

/**
 * A condition without its transition time.
 *
 * @param about the member that the message is about and begins with; empty if the message is about the group
 */
record ConditionDraft(String type, String status, String reason, String message, String about) {
    /** The longest message that the API server accepts. */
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

    /** Creates a False condition about one member. */
    static ConditionDraft against(String member, String type, String reason, String message) {
        return new ConditionDraft(type, "False", reason, member + ": " + message, member);
    }

    /**
     * Returns whether the existing condition may keep its message. A rule's message contains figures that change with
     * every evaluation. The first message is kept while reason and member stay the same, so that time alone causes no
     * status write.
     */
    boolean repeats(Condition existing) {
        return !about.isEmpty()
                && reason.equals(existing.getReason())
                && status.equals(existing.getStatus())
                && existing.getMessage() != null
                && existing.getMessage().startsWith(about + ": ");
    }
}
