package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads a FailureGroup of any release. No content of spec or status makes it fail, because one failure would end the
 * list or watch of all groups.
 *
 * <p>Unknown fields are ignored. A top-level field of spec or status that contains an unknown value is read as absent,
 * and the value is listed in {@link FailureGroup#unknownValues}. The status keeps such a field as it was written in
 * {@link FailureGroupStatus#unknownFields}.
 */
final class FailureGroupDeserializer extends JsonDeserializer<FailureGroup> {
    private static final ObjectMapper LENIENT = new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .setDefaultSetterInfo(JsonSetter.Value.forValueNulls(Nulls.SKIP));

    @Override
    public FailureGroup deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        JsonNode json = context.readTree(parser);
        JsonNode spec = json.path("spec");
        JsonNode status = json.path("status");
        List<UnknownValue> unknown = new ArrayList<>(check("spec", spec, FailureGroupSpec.class));
        unknown.addAll(check("status", status, FailureGroupStatus.class));

        FailureGroup group = new FailureGroup();
        group.unknownValues = List.copyOf(unknown);
        if (json.hasNonNull("metadata")) {
            group.setMetadata(context.readTreeAsValue(json.get("metadata"), ObjectMeta.class));
        }
        if (spec instanceof ObjectNode fields) {
            fields.remove(unreadable("spec", fields, unknown));
            group.setSpec(LENIENT.treeToValue(fields, FailureGroupSpec.class));
        }
        if (status instanceof ObjectNode fields) {
            group.setStatus(status(fields, unreadable("status", fields, unknown)));
        }
        return group;
    }

    private static List<UnknownValue> check(String name, JsonNode part, Class<?> type) {
        return part.isMissingNode() || part.isNull() ? List.of() : ValueCheck.unknownValues(name, part, type);
    }

    /** Returns the names of the part's fields that contain an unknown value. */
    private static List<String> unreadable(String name, ObjectNode part, List<UnknownValue> unknown) {
        return part.propertyStream()
                .map(Map.Entry::getKey)
                .filter(field -> unknown.stream().anyMatch(value -> value.isIn(name + "." + field)))
                .toList();
    }

    private static FailureGroupStatus status(ObjectNode fields, List<String> unreadable) throws IOException {
        ObjectNode readable = unreadable.isEmpty() ? fields : fields.deepCopy().remove(unreadable);
        FailureGroupStatus status = LENIENT.treeToValue(readable, FailureGroupStatus.class);
        unreadable.forEach(
                name -> status.unknownFields.put(name, LENIENT.convertValue(fields.get(name), Object.class)));
        return status;
    }
}
