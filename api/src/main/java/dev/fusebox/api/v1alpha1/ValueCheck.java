package dev.fusebox.api.v1alpha1;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.type.TypeFactory;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.IntOrString;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Compares JSON with the classes of this package, and finds the values that they do not allow. Fields that the classes
 * lack are ignored.
 *
 * <p>Bounds and patterns are checked in the spec, whose values reach the agents, and for the status's epoch. The rest
 * of the status only describes the group, so a larger count or a longer text does no harm.
 */
final class ValueCheck {
    private static final TypeFactory TYPES = TypeFactory.defaultInstance();

    private final List<UnknownValue> found = new ArrayList<>();

    private ValueCheck() {}

    /** Returns the unknown values in {@code value}, which is at {@code path} and should be a {@code type}. */
    static List<UnknownValue> unknownValues(String path, JsonNode value, Class<?> type) {
        ValueCheck check = new ValueCheck();
        check.value(path, value, TYPES.constructType(type));
        return List.copyOf(check.found);
    }

    private void value(String path, JsonNode value, JavaType type) {
        if (!hasType(value, type)) {
            found.add(new UnknownValue(path, value.toString()));
        } else if (value.isArray()) {
            for (int i = 0; i < value.size(); i++) {
                value(path + "[" + i + "]", value.get(i), type.getContentType());
            }
        } else if (type.isMapLikeType()) {
            value.properties().forEach(e -> value(path + "." + e.getKey(), e.getValue(), type.getContentType()));
        } else if (value.isObject()) {
            Arrays.stream(type.getRawClass().getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()))
                    .forEach(field -> field(path + "." + field.getName(), value.path(field.getName()), field));
        }
    }

    private void field(String path, JsonNode value, Field field) {
        JavaType type = TYPES.constructType(field.getGenericType());
        boolean bounded = path.startsWith("spec.") || path.equals("status.epoch");
        if (value.isMissingNode() || value.isNull()) {
            if (field.isAnnotationPresent(Required.class)) {
                found.add(new UnknownValue(path, "null"));
            }
        } else if (bounded && !isInBounds(value, field)) {
            found.add(new UnknownValue(path, value.toString()));
        } else {
            value(path, value, type);
        }
    }

    private static boolean hasType(JsonNode value, JavaType type) {
        Class<?> raw = type.getRawClass();
        boolean isInt = value.canConvertToExactIntegral() && value.canConvertToInt();
        if (raw == Integer.class) {
            return isInt;
        } else if (raw == Long.class) {
            return value.canConvertToExactIntegral() && value.canConvertToLong();
        } else if (raw == IntOrString.class) {
            return isInt || value.isTextual();
        } else if (raw == String.class) {
            return value.isTextual();
        } else if (raw == Boolean.class) {
            return value.isBoolean();
        } else if (raw.isEnum()) {
            return Arrays.stream(raw.getEnumConstants())
                    .map(Object::toString)
                    .anyMatch(n -> n.equals(value.textValue()));
        }
        return type.isCollectionLikeType() ? value.isArray() : value.isObject();
    }

    private static boolean isInBounds(JsonNode value, Field field) {
        if (value.isNumber()) {
            Min min = field.getAnnotation(Min.class);
            Max max = field.getAnnotation(Max.class);
            return (min == null || value.doubleValue() >= min.value())
                    && (max == null || value.doubleValue() <= max.value());
        }
        if (value.isTextual()) {
            String text = value.textValue();
            int length = text.codePointCount(0, text.length());
            Size size = field.getAnnotation(Size.class);
            Pattern pattern = field.getAnnotation(Pattern.class);
            return (size == null || (length >= size.min() && length <= size.max()))
                    && (pattern == null || text.matches(pattern.value()));
        }
        return true;
    }
}
