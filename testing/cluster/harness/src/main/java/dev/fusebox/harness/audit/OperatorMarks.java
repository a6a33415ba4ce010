package dev.fusebox.harness.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds the marks that the operator puts on an object during a repair. Pure. */
public final class OperatorMarks {
    private static final String PREFIX = "fusebox.dev/";
    /** Annotations that users set. */
    private static final Set<String> SET_BY_USERS = Set.of(PREFIX + "resume", PREFIX + "exclude-from-remediation");

    /** A node's record of failures outlasts each repair, and holds nothing. */
    static final String RECORD = PREFIX + "record";

    private OperatorMarks() {}

    /**
     * Describes the operator's annotations, finalizers and taints on an object. A node that is only avoided still takes
     * pods, so its soft taint and the mark of that taint are left out.
     */
    public static List<String> on(JsonNode object) {
        List<String> marks = new ArrayList<>();
        object.at("/metadata/annotations").fieldNames().forEachRemaining(key -> {
            boolean avoids =
                    object.at("/metadata/annotations").path(key).asText().endsWith("/avoid.taint");
            if (key.startsWith(PREFIX) && !SET_BY_USERS.contains(key) && !key.equals(RECORD) && !avoids) {
                marks.add("annotation " + key);
            }
        });
        object.at("/metadata/finalizers").forEach(name -> add(marks, "finalizer ", name.asText()));
        object.at("/spec/taints").forEach(taint -> {
            if (!taint.path("effect").asText().equals("PreferNoSchedule")) {
                add(marks, "taint ", taint.path("key").asText());
            }
        });
        return marks;
    }

    private static void add(List<String> marks, String kind, String name) {
        if (name.startsWith(PREFIX)) {
            marks.add(kind + name);
        }
    }
}
