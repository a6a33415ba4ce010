package dev.fusebox.operator.status;

import dev.fusebox.api.v1alpha1.ProblemStatus;

/**
 * One entry of {@code status.problems}.
 *
 * @param isError whether the group is in trouble now, or will not get what it asks for; otherwise it is a warning
 * @param condition the type of the condition that says the same, or empty
 * @param remedy empty if there is none, or the message names it
 */
record Problem(String reason, boolean isError, String condition, String message, String remedy) {
    private static final int MAX_HEADLINE = 256;
    private static final int MAX_REMEDY = 512;

    static Problem error(String reason, String message, String remedy) {
        return new Problem(reason, true, "", message, remedy);
    }

    static Problem warning(String reason, String message, String remedy) {
        return new Problem(reason, false, "", message, remedy);
    }

    /** Returns the problem that repeats a condition, and therefore changes only with it. */
    static Problem of(ConditionDraft condition, boolean isError, String remedy) {
        return new Problem(condition.reason(), isError, condition.type(), condition.message(), remedy);
    }

    /** Returns the entry, with the first sentence of the message as its headline. */
    ProblemStatus status() {
        return status(message.split("(?<=\\.) ", 2)[0]);
    }

    ProblemStatus status(String headline) {
        ProblemStatus status = new ProblemStatus();
        status.reason = reason;
        status.severity = isError ? "Error" : "Warning";
        status.condition = condition.isEmpty() ? null : condition;
        status.headline = shortened(headline, MAX_HEADLINE);
        status.message = shortened(message, ConditionDraft.MAX_MESSAGE);
        status.remedy = remedy.isEmpty() ? null : shortened(remedy, MAX_REMEDY);
        return status;
    }

    private static String shortened(String text, int maxLength) {
        return text.length() <= maxLength ? text : text.substring(0, maxLength - 3) + "...";
    }
}
