package dev.fusebox.operator.status;

import java.util.Optional;

/**
 * An event for users, shown by {@code kubectl describe}.
 *
 * @param warning whether it is a Warning, or Normal
 * @param reason stable, CamelCase
 * @param target the pod or node that was acted on, which gets the event too
 */
public record GroupEvent(boolean warning, String reason, String message, Optional<Target> target) {
    /** A Pod in the group's namespace, or a Node, identified by its UID. */
    public record Target(String kind, String name, String uid) {}

    /** Creates an event about the group only. */
    public GroupEvent(boolean warning, String reason, String message) {
        this(warning, reason, message, Optional.empty());
    }
}
