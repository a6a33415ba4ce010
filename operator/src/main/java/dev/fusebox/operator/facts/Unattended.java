package dev.fusebox.operator.facts;

import java.util.Optional;
import java.util.stream.Stream;

/** Whether a created group has got the replacements that its profile asks for. The group keeps it in an annotation. */
public enum Unattended {
    /** The profile is not based on the built-in unattended. */
    NOT_ASKED(""),
    /** The built-in profile unattended is in effect. */
    ACTIVE("Active"),
    /** The chart's unattended.namespaces lacks the namespace. */
    NOT_GRANTED("NotGranted");

    public static final String ANNOTATION = "fusebox.dev/unattended";

    private final String text;

    Unattended(String text) {
        this.text = text;
    }

    /** Reads the annotation's value. An unknown one counts as none. */
    public static Unattended of(String text) {
        return Stream.of(values())
                .filter(each -> each.text.equals(text))
                .findFirst()
                .orElse(NOT_ASKED);
    }

    /** Returns the annotation's value; empty if the group has no such annotation. */
    public String text() {
        return text;
    }

    /** Returns the sentences for a group that lacks what its profile asks for. */
    public Optional<String> whyWithheld() {
        return switch (this) {
            case NOT_ASKED, ACTIVE -> Optional.empty();
            case NOT_GRANTED ->
                Optional.of(
                        "The profile unattended is not granted to this namespace, so the group behaves as under training, and no lost pod is replaced. Ask the administrator to add the namespace to the chart's unattended.namespaces.");
        };
    }
}
