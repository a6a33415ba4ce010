package dev.fusebox.operator.kubernetes.readers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;

/** Reads the fields of the spec that the operator last wrote into a group which a label has created. Pure. */
public final class AppliedSettings {
    /** The group's annotation that holds them, as JSON. */
    public static final String ANNOTATION = "fusebox.dev/applied";

    private AppliedSettings() {}

    /** Returns the fields. A missing or damaged annotation counts as empty, so all settings are applied again. */
    public static ObjectNode in(Map<String, String> annotations) {
        try {
            JsonNode json = Serialization.jsonMapper().readTree(annotations.getOrDefault(ANNOTATION, ""));
            return json instanceof ObjectNode fields ? fields : JsonNodeFactory.instance.objectNode();
        } catch (JsonProcessingException damaged) {
            return JsonNodeFactory.instance.objectNode();
        }
    }
}
