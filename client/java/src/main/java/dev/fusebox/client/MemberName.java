package dev.fusebox.client;

/**
 * Identifies a member.
 *
 * @param id the pod's UID
 * @param name the pod's name; empty if the agent does not know it
 * @param node the pod's node; empty if the agent does not know it
 */
public record MemberName(String id, String name, String node) {
    static MemberName of(Json json) {
        return new MemberName(
                json.field("id").text(),
                json.field("name").text(),
                json.field("node").text());
    }
}
