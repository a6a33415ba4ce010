package dev.fusebox.client;

import java.util.List;

/**
 * Why a fuse burnt.
 *
 * @param reason {@code ApplicationFailed}, {@code Unreachable}, {@code Isolated}, {@code LinkDegraded}, {@code Reported},
 *     {@code Left}, {@code Signal}, {@code NotFormed}, {@code EpochLost} or {@code Tombstone}; later agents may add others
 * @param members the members that the reason is about; at most 32
 * @param origin the member that burnt the fuse first, as far as known
 * @param detail text for people, such as the reason given to {@link Agent#signal(String, String)}
 * @param uncorroborated whether the evidence is enough for a burn only, and not for a repair
 */
public record Cause(String reason, List<MemberName> members, MemberName origin, String detail, boolean uncorroborated) {
    public Cause {
        members = List.copyOf(members);
    }

    static Cause of(Json json) {
        String verdict = json.field("verdict").text();
        return new Cause(
                verdict.isEmpty() ? json.field("kind").text() : verdict,
                json.field("subjects").items().stream().map(MemberName::of).toList(),
                MemberName.of(json.field("origin")),
                json.field("detail").text(),
                json.field("uncorroborated").isTrue());
    }
}
