package dev.fusebox.core.hang;

/**
 * What a hung member is doing, as found by {@code fusebox-run}. Each part may be empty, and is cut to its limit.
 *
 * @param activity completes "It is ...", for example "waiting for a lock"
 * @param errorLines the end of the command's standard error
 * @param output the beginning of the output of {@code --on-hang}
 */
public record Diagnosis(String activity, String errorLines, String output) {
    /** Nothing is known. */
    public static final Diagnosis NONE = new Diagnosis("", "", "");

    private static final int MAX_ACTIVITY = 128;
    private static final int MAX_ERROR_LINES = 1_024;
    private static final int MAX_OUTPUT = 2_048;

    public Diagnosis {
        activity = activity.substring(0, Math.min(activity.length(), MAX_ACTIVITY));
        errorLines = errorLines.substring(Math.max(0, errorLines.length() - MAX_ERROR_LINES));
        output = output.substring(0, Math.min(output.length(), MAX_OUTPUT));
    }
}
