package dev.fusebox.client;

import java.util.List;

/**
 * A group of this pod, as its agent sees it.
 *
 * @param name the whole name, {@code NAMESPACE/NAME} on Kubernetes
 * @param epoch rises each time the group forms again
 * @param fuse {@code Forming}, {@code Intact} or {@code Burnt}
 * @param members in the same order at every member
 */
public record Group(String name, long epoch, String fuse, List<Member> members) {
    public Group {
        members = List.copyOf(members);
    }

    static Group of(Json json) throws AgentException {
        String name = json.field("group").text();
        if (name.isEmpty()) {
            throw new AgentException(AgentException.Reason.NOT_UNDERSTOOD, "the answer does not describe a group");
        }
        return new Group(
                name,
                json.field("epoch").number(),
                json.field("fuse").text(),
                json.field("members").items().stream().map(Member::of).toList());
    }

    /** Returns this pod's index among the members, from 0; -1 if the pod is not a member. */
    public int rank() {
        for (int i = 0; i < members.size(); i++) {
            if (members.get(i).self()) {
                return i;
            }
        }
        return -1;
    }
}
