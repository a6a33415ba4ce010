package dev.fusebox.operator.kubernetes;

import dev.fusebox.operator.roster.NodeFact;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Null-safe access to labels and annotations. Pure. */
final class LabelsAndAnnotations {
    private LabelsAndAnnotations() {}

    static Map<String, String> labels(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getLabels(), Map.of());
    }

    static Map<String, String> internedLabels(ObjectMeta metadata) {
        return labels(metadata).entrySet().stream()
                .collect(Collectors.toUnmodifiableMap(label -> label.getKey().intern(), label -> label.getValue()
                        .intern()));
    }

    static Map<String, String> annotations(ObjectMeta metadata) {
        return Objects.requireNonNullElse(metadata.getAnnotations(), Map.of());
    }

    /** Returns whether the object opted out of repairs, by label or annotation. */
    static boolean excluded(ObjectMeta metadata) {
        return "true".equals(labels(metadata).get(NodeFact.EXCLUDE))
                || "true".equals(annotations(metadata).get(NodeFact.EXCLUDE));
    }
}
