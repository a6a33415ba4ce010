package dev.fusebox.operator.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A built-in profile, or a FailureGroupProfile.
 *
 * @param size the size of a group that is formed by groupBy; 0 if the pods must state it
 * @param readiness whether a pod is ready only while its group is intact
 * @param settings fields of a FailureGroup's spec, which the API server validates; must not be changed
 */
public record Profile(List<String> groupBy, int size, boolean readiness, ObjectNode settings) {
    private static final Map<String, Profile> BUILT_IN = Map.of(
            "training", new Profile(List.of(), 0, false, patientSettings()),
            "serving", new Profile(List.of(), 0, true, JsonNodeFactory.instance.objectNode()));

    /** Reads the spec of a FailureGroupProfile. */
    public static Profile of(JsonNode spec) {
        ObjectNode settings =
                spec instanceof ObjectNode fields ? fields.deepCopy() : JsonNodeFactory.instance.objectNode();
        settings.retain("detection", "onLeave", "fate", "reform", "remediation");
        return new Profile(
                spec.path("groupBy").valueStream().map(JsonNode::asText).toList(),
                spec.path("size").asInt(),
                spec.path("readiness").asBoolean(),
                settings);
    }

    static Optional<Profile> builtIn(String name) {
        return Optional.ofNullable(BUILT_IN.get(name));
    }

    /** docs/guides/tuning.md explains these values. */
    private static ObjectNode patientSettings() {
        ObjectNode settings = JsonNodeFactory.instance.objectNode();
        settings.putObject("detection")
                .put("suspicionTimeoutMilliseconds", 10_000)
                .put("unresponsiveTimeoutMilliseconds", 60_000)
                .put("refusedTimeoutMilliseconds", 0);
        return settings;
    }
}
