package dev.fusebox.harness.audit;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** What the operator leaves on objects while it has something in hand there. Pure. */
public final class OperatorMarks {
    private static final String OURS = "fusebox.dev/";
    /** Set by people. */
    private static final Set<String> THEIRS = Set.of(OURS + "resume", OURS + "exclude-from-remediation");

    private OperatorMarks() {}

    /** The annotations, finalizers and taints of ours on an object, for people. */
    public static List<String> on(JsonNode object) {
        List<String> marks = new ArrayList<>();
        object.at("/metadata/annotations").fieldNames().forEachRemaining(key -> {
            if (key.startsWith(OURS) && !THEIRS.contains(key)) {
                marks.add("annotation " + key);
            }
        });
        object.at("/metadata/finalizers").forEach(name -> add(marks, "finalizer ", name.asText()));
        object.at("/spec/taints")
                .forEach(taint -> add(marks, "taint ", taint.path("key").asText()));
        return marks;
    }

    private static void add(List<String> marks, String kind, String name) {
        if (name.startsWith(OURS)) {
            marks.add(kind + name);
        }
    }
}
