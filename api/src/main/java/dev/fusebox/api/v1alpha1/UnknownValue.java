package dev.fusebox.api.v1alpha1;

/**
 * A value in a FailureGroup that this release's schema does not allow, such as an enum value of a later release.
 *
 * @param field the path, such as {@code spec.selector.matchExpressions[0].operator}
 * @param json the value as JSON, which is the text "null" if a required field is missing
 */
public record UnknownValue(String field, String json) {
    /** Returns whether the value is that of the field at {@code path}, or lies below it. */
    public boolean isIn(String path) {
        return field.equals(path) || field.startsWith(path + ".") || field.startsWith(path + "[");
    }
}
