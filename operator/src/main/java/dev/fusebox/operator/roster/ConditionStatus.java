package dev.fusebox.operator.roster;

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

    /** Returns the status as Kubernetes writes it. */
    public String text() {
        return switch (this) {
            case TRUE -> "True";
            case FALSE -> "False";
            case UNKNOWN -> "Unknown";
        };
    }
}
