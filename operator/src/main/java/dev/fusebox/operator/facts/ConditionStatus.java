package dev.fusebox.operator.facts;

/** The status of a Kubernetes condition: absent is unknown. */
public enum ConditionStatus {
    TRUE,
    FALSE,
    UNKNOWN;

    /** Parses a status as Kubernetes writes it. */
    public static ConditionStatus of(String status) {
        return switch (status) {
            case "True" -> TRUE;
            case "False" -> FALSE;
            default -> UNKNOWN;
        };
    }
}
