package dev.fusebox.operator.status;

/** A condition without its transition time. */
record ConditionDraft(String type, String status, String reason, String message) {
    /** The longest message that the API server accepts. */
    static final int MAX_MESSAGE = 1_024;

    ConditionDraft {
        message = message.length() <= MAX_MESSAGE ? message : message.substring(0, MAX_MESSAGE - 3) + "...";
    }

    static ConditionDraft yes(String type, String reason, String message) {
        return new ConditionDraft(type, "True", reason, message);
    }

    static ConditionDraft no(String type, String reason, String message) {
        return new ConditionDraft(type, "False", reason, message);
    }

    static ConditionDraft unknown(String type, String reason, String message) {
        return new ConditionDraft(type, "Unknown", reason, message);
    }
}
