package dev.fusebox.core.hang;

import java.util.ArrayList;
import java.util.List;

/**
 * What a hung member is doing, as found by {@code fusebox-run}. Each part may be empty, and is cut to its limit.
 *
 * @param activity completes "It is ...", for example "waiting for a lock"
 * @param errorLines the end of the command's standard error
 * @param output the beginning of the output of {@code --on-hang}
 */
public record Diagnosis(String activity, List<String> errorLines, List<String> output) {
    /** Nothing is known. */
    public static final Diagnosis NONE = new Diagnosis("", List.of(), List.of());

    private static final int MAX_ACTIVITY = 128;
    private static final int MAX_ERROR_LINES = 1_024;
    private static final int MAX_OUTPUT = 2_048;

    public Diagnosis {
        activity = activity.substring(0, Math.min(activity.length(), MAX_ACTIVITY));
        errorLines = List.copyOf(first(errorLines.reversed(), MAX_ERROR_LINES).reversed());
        output = first(output, MAX_OUTPUT);
    }

    /** Returns the first lines, up to that many characters with their line ends. */
    private static List<String> first(List<String> lines, int maxLength) {
        List<String> kept = new ArrayList<>();
        for (int room = maxLength;
                room > 0 && kept.size() < lines.size();
                room -= kept.getLast().length() + 1) {
            String line = lines.get(kept.size());
            kept.add(line.substring(0, Math.min(line.length(), room)));
        }
        return List.copyOf(kept);
    }
}
