package dev.fusebox.operator.kubernetes.definition;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.databind.JsonNode;
import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares the status that this release writes with the schema that the API server has. Server-side apply refuses a
 * whole status if one field is not declared, and then no epoch is stored. Pure.
 */
final class ServedSchema {
    /** The OpenAPI document of the FailureGroup. Unlike the CustomResourceDefinition, every account may read it. */
    static final String PATH = "/openapi/v3/apis/fusebox.dev/v1alpha1";

    private static final String STATUS = "/components/schemas/dev.fusebox.v1alpha1.FailureGroup/properties/status";

    private ServedSchema() {}

    /** Returns the written fields and values that the document lacks; none if it does not describe the status. */
    static List<String> missing(JsonNode openApi) {
        JsonNode status = openApi.at(STATUS);
        return status.has("properties")
                ? missing("status", FailureGroupStatus.class, status).sorted().toList()
                : List.of();
    }

    /** Returns whether an entry of {@link #missing(JsonNode)} is a field, and not a value as in {@code PATH=VALUE}. */
    static boolean isField(String missing) {
        return !missing.contains("=");
    }

    private static Stream<String> missing(String path, Type type, JsonNode schema) {
        if (schema.isMissingNode()) {
            return Stream.of(path);
        }
        if (type instanceof ParameterizedType list && list.getRawType().equals(List.class)) {
            return missing(path, list.getActualTypeArguments()[0], schema.path("items"));
        }
        if (!(type instanceof Class<?> own)
                || !own.getPackageName().equals(FailureGroupStatus.class.getPackageName())) {
            return Stream.empty();
        }
        if (own.isEnum()) {
            List<String> allowed =
                    schema.path("enum").valueStream().map(JsonNode::asText).toList();
            return Stream.of(own.getEnumConstants())
                    .filter(value -> !allowed.isEmpty() && !allowed.contains(value.toString()))
                    .map(value -> path + "=" + value);
        }
        return Stream.of(own.getFields())
                .filter(ServedSchema::isWritten)
                .flatMap(field -> missing(
                        path + "." + field.getName(),
                        field.getGenericType(),
                        schema.path("properties").path(field.getName())));
    }

    private static boolean isWritten(Field field) {
        return !Modifier.isStatic(field.getModifiers()) && !field.isAnnotationPresent(JsonIgnore.class);
    }
}
