package dev.fusebox.client;

/**
 * A member of a group, as this pod's agent sees it.
 *
 * @param id the pod's UID
 * @param name the pod's name
 * @param address {@code host:port} of its agent; applications of the group reach each other at the same host
 * @param self whether it is this pod
 * @param state {@code Forming}, {@code Missing}, {@code Healthy}, {@code Suspected}, {@code Failed} or {@code Left}
 */
public record Member(String id, String name, String node, String address, boolean self, String state) {
    static Member of(Json json) {
        return new Member(
                json.field("id").text(),
                json.field("name").text(),
                json.field("node").text(),
                json.field("address").text(),
                json.field("self").isTrue(),
                json.field("state").text());
    }

    /** Returns the address without the agent's port. */
    public String host() {
        String host = address.substring(0, Math.max(0, address.lastIndexOf(':')));
        return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
    }
}
