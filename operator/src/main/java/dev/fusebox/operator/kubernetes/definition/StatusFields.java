package dev.fusebox.operator.kubernetes.definition;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.status.StatusComposer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.lang.reflect.Field;
import java.util.List;

/** Removes fields from a status by paths such as {@code status.incidents.timeline}. Pure. */
final class StatusFields {
    private static final String ROOT = "status.";

    private StatusFields() {}

    /** The original may share parts with a cached group, so only a copy is changed. */
    static FailureGroupStatus without(FailureGroupStatus original, List<String> paths) {
        List<String> set = paths.stream()
                .map(path -> path.substring(ROOT.length()))
                .filter(path -> visit(original, path, false))
                .toList();
        if (set.isEmpty()) {
            return original;
        }
        FailureGroupStatus status = StatusComposer.summary(original);
        set.forEach(path -> visit(status, path, true));
        return status;
    }

    /** Returns whether the field was set. A removal replaces each part on the way with a copy. */
    private static boolean visit(Object owner, String path, boolean remove) {
        if (owner instanceof List<?> items) {
            boolean found = false;
            for (Object item : items) {
                found |= visit(item, path, remove);
            }
            return found;
        }
        String[] names = path.split("\\.", 2);
        try {
            Field field = owner.getClass().getField(names[0]);
            Object value = field.get(owner);
            if (value == null) {
                return false;
            }
            if (remove) {
                field.set(owner, names.length == 1 ? null : copy(value));
            }
            return names.length == 1 || visit(field.get(owner), names[1], remove);
        } catch (ReflectiveOperationException unknown) {
            throw new IllegalArgumentException("the status has no field " + path, unknown);
        }
    }

    private static Object copy(Object part) {
        return part instanceof List<?> items
                ? items.stream().map(StatusFields::copy).toList()
                : Serialization.clone(part);
    }
}
