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

    private OperatorMarks() {}

    /** Describes the operator's annotations, finalizers and taints on an object. */
    public static List<String> on(JsonNode object) {
        List<String> marks = new ArrayList<>();
        object.at("/metadata/annotations").fieldNames().forEachRemaining(key -> {
            if (key.startsWith(PREFIX) && !SET_BY_USERS.contains(key)) {
                marks.add("annotation " + key);
            }
        });
        object.at("/metadata/finalizers").forEach(name -> add(marks, "finalizer ", name.asText()));
        object.at("/spec/taints")
                .forEach(taint -> add(marks, "taint ", taint.path("key").asText()));
        return marks;
    }

    private static void add(List<String> marks, String kind, String name) {
        if (name.startsWith(PREFIX)) {
            marks.add(kind + name);
        }
    }
}
