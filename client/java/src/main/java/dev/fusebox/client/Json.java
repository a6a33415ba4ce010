package dev.fusebox.client;

import java.util.List;
import java.util.Map;

/**
 * A JSON value. An absent value reads as {@link Nothing}, so that callers can navigate optional fields without checks.
 * Unknown fields are ignored, so that the local API can grow.
 */
public sealed interface Json {
    /**
     * Reads one value.
     *
     * @throws IllegalArgumentException with the position, if the text is not well-formed
     */
    static Json read(String text) {
        return JsonReader.read(text);
    }

    record Fields(Map<String, Json> byName) implements Json {}

    record Items(List<Json> inOrder) implements Json {}

    record Text(String value) implements Json {}

    record Number(double value) implements Json {}

    record Flag(boolean value) implements Json {}

    record Nothing() implements Json {}

    default Json field(String name) {
        return this instanceof Fields fields ? fields.byName().getOrDefault(name, new Nothing()) : new Nothing();
    }

    default List<Json> items() {
        return this instanceof Items items ? items.inOrder() : List.of();
    }

    /** Returns the string value; an empty string for other types. */
    default String text() {
        return this instanceof Text text ? text.value() : "";
    }

    /** Returns the integer value, exact up to 2^53; 0 for other types. */
    default long number() {
        return this instanceof Number number ? (long) number.value() : 0;
    }

    default boolean isTrue() {
        return this instanceof Flag flag && flag.value();
    }
}
