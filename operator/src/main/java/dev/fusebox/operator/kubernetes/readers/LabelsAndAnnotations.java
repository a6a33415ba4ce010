package dev.fusebox.operator.kubernetes.readers;

import dev.fusebox.operator.facts.NodeFact;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Null-safe access to labels and annotations. Pure. */
public final class LabelsAndAnnotations {
    private LabelsAndAnnotations() {}

    /** Returns the labels; empty if there are none. */
    public static Map<String, String> labels(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getLabels(), Map.of());
    }

    static Map<String, String> internedLabels(ObjectMeta metadata) {
        return labels(metadata).entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(
                        label -> label.getKey().intern(),
                        label -> label.getValue().intern()));
    }

    /** Returns the annotations; empty if there are none. */
    public static Map<String, String> annotations(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
    }

    /** Returns whether the object opted out of repairs, by label or annotation. */
    static boolean excluded(ObjectMeta metadata) {
        return "true".equals(labels(metadata).get(NodeFact.EXCLUDE))
                || "true".equals(annotations(metadata).get(NodeFact.EXCLUDE));
    }
}
