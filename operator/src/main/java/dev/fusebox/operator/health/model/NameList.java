package dev.fusebox.operator.health.model;

import java.util.List;

/**
 * Formats names, such as those of pods, for a condition or an event. A group can have 1000 pods, so a long list is cut
 * short, and ends like "and 12 more".
 */
public final class NameList {
    private static final int MAX_NAMES = 8;

    private NameList() {}

    /** Returns the first few names, followed by the number of the rest. */
    public static String of(List<String> names) {
        int shown = Math.min(MAX_NAMES, names.size());
        String more = names.size() > shown ? " and " + (names.size() - shown) + " more" : "";
        return String.join(", ", names.subList(0, shown)) + more;
    }
}
