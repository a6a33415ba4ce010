package dev.fusebox.operator.status;

import java.util.Optional;

/**
 * Something that people should see in {@code kubectl describe}.
 *
 * @param warning whether it is a Warning, or Normal
 * @param reason stable, CamelCase
 * @param target whose description shows it too, if something was done to one
 */
public record GroupEvent(boolean warning, String reason, String message, Optional<Target> target) {
    /** A Pod of the group's namespace, or a Node; exactly that one. */
    public record Target(String kind, String name, String uid) {}

    /** One that is about the group alone. */
    public GroupEvent(boolean warning, String reason, String message) {
        this(warning, reason, message, Optional.empty());
    }
}
