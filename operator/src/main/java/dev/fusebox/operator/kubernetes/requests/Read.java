package dev.fusebox.operator.kubernetes.requests;

import java.util.Optional;

/**
 * How an uncached read ended.
 *
 * @param <T> what was read
 */
public sealed interface Read<T> {
    /** The object exists in that version. */
    record Found<T>(T value, String version) implements Read<T> {
        /** Creates a result without a version. */
        public Found(T value) {
            this(value, "");
        }
    }

    /** The object does not exist. */
    record Absent<T>() implements Read<T> {}

    /** The request failed. */
    record Unknown<T>(String why) implements Read<T> {}

    /** Returns the object, if it was found. */
    default Optional<T> found() {
        return this instanceof Found<T> there ? Optional.of(there.value) : Optional.empty();
    }

    /** Returns the resource version; empty unless the object was found. */
    default String version() {
        return "";
    }
}
