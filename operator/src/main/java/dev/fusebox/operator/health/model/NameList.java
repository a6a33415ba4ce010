package dev.fusebox.operator.health.model;

import java.util.List;

/** Formats a list of names, shortened to fit in a message. */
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
