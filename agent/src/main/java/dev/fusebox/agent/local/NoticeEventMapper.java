package dev.fusebox.agent.local;

import dev.fusebox.agent.http.Json;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.List;
import java.util.Optional;

/** Converts notices to events of the local API. */
final class NoticeEventMapper {
    private NoticeEventMapper() {}

    /** An event without its id. */
    record NamedEvent(String name, String data) {}

    /** Returns the event for a notice; empty if the notice is not meant for applications. */
    static Optional<NamedEvent> event(Notice notice, List<Roster> rosters) {
        GroupJson.Names names = GroupJson.Names.in(rosters);
        return switch (notice) {
            case Notice.MemberSuspected n ->
                named("member-suspected", n, json -> {
                    json.writeFieldName("member");
                    GroupJson.writeMember(json, n.subject(), names);
                    json.writeNumberField("votes", n.votes());
                    json.writeNumberField("observers", n.observers());
                });
            case Notice.MemberFailed n ->
                named("member-failed", n, json -> {
                    json.writeFieldName("member");
                    GroupJson.writeMember(json, n.verdict().subject(), names);
                    json.writeStringField(
                            "verdict", GroupJson.apiName(n.verdict().kind()));
                    json.writeNumberField("votes", n.votes());
                    json.writeNumberField("observers", n.observers());
                    json.writeBooleanField("uncorroborated", n.verdict().uncorroborated());
                });
            case Notice.MembersReported n ->
                named("members-reported", n, json -> GroupJson.writeMembers(json, "members", n.subjects(), names));
            case Notice.MemberRefuted n -> about("member-refuted", n, n.subject(), names);
            case Notice.MemberLeft n -> about("member-left", n, n.subject(), names);
            case Notice.MemberRecovered n -> about("member-recovered", n, n.subject(), names);
            case Notice.LinkDegraded n ->
                named("link-degraded", n, json -> {
                    json.writeFieldName("member");
                    GroupJson.writeMember(json, n.subject(), names);
                    GroupJson.writeMembers(json, "blindObservers", n.blindObservers(), names);
                });
            case Notice.FuseIntact n ->
                named("fuse-intact", n, json -> {
                    json.writeNumberField("revision", n.revision());
                    GroupJson.writeMembers(json, "members", members(n, rosters), names);
                });
            case Notice.FuseBurnt n ->
                named("fuse-burnt", n, json -> {
                    GroupJson.writeCause(json, n.cause(), names);
                    json.writeNumberField("detectionMilliseconds", Nanos.toMillis(n.detectionNanos()));
                });
            // Programs rely on a member in the events about hangs.
            case Notice.HangDetected n ->
                hang(n.hang().members().isEmpty() ? "job-waits" : "hang-detected", n, n.hang(), names);
            case Notice.HangEnded n ->
                hang(n.hang().members().isEmpty() ? "job-wait-ended" : "hang-ended", n, n.hang(), names);
            case Notice.RestartHindered n -> Optional.empty();
            case Notice.MemberJoined n -> Optional.empty();
            case Notice.MemberMissing n -> Optional.empty();
            case Notice.RosterAcknowledged n -> Optional.empty();
            case Notice.RemovedFromGroup n ->
                n.reason().planned()
                        ? Optional.empty()
                        : Optional.of(new NamedEvent("group-removed", GroupJson.removed(n)));
        };
    }

    /** Writes the hang's fields beside group and epoch, as in the other events, and as the object that a group has. */
    private static Optional<NamedEvent> hang(String name, Notice notice, Hang hang, GroupJson.Names names) {
        return named(name, notice, json -> {
            GroupJson.writeHang(json, hang, names);
            json.writeObjectFieldStart("hang");
            GroupJson.writeHang(json, hang, names);
            json.writeEndObject();
        });
    }

    private static Optional<NamedEvent> about(String name, Notice notice, MemberId subject, GroupJson.Names names) {
        return named(name, notice, json -> {
            json.writeFieldName("member");
            GroupJson.writeMember(json, subject, names);
        });
    }

    private static Optional<NamedEvent> named(String name, Notice notice, Json.Fields fields) {
        return Optional.of(new NamedEvent(name, Json.object(json -> {
            json.writeStringField("group", notice.groupEpoch().group());
            json.writeNumberField("epoch", notice.groupEpoch().epoch());
            fields.writeTo(json);
        })));
    }

    private static List<MemberId> members(Notice notice, List<Roster> rosters) {
        return rosters.stream()
                .filter(roster -> roster.groupEpoch().equals(notice.groupEpoch()))
                .flatMap(roster -> roster.members().stream())
                .map(RosterMember::id)
                .sorted()
                .toList();
    }
}
