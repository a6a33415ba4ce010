package dev.fusebox.agent.local;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.base.CaseFormat;
import dev.fusebox.agent.http.Json;
import dev.fusebox.agent.wire.PeerAddress;
import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.hang.Progress;
import dev.fusebox.core.member.GroupView;
import dev.fusebox.core.member.GroupView.MemberState;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Renders groups, members and causes as JSON for the local API. */
public final class GroupJson {
    /** Stands in place of the fuse's state once this member was removed from the group. */
    public static final String REMOVED = "Removed";

    private GroupJson() {}

    /** Looks up a member's roster entry; empty if no roster has the member. */
    interface Names {
        Optional<RosterMember> of(MemberId id);

        static Names in(List<Roster> rosters) {
            return id -> rosters.stream()
                    .flatMap(roster -> roster.member(id).stream())
                    .findFirst();
        }

        static Names shownIn(List<GroupView> views) {
            return id -> views.stream()
                    .flatMap(view -> view.members().stream())
                    .map(MemberView::member)
                    .filter(member -> member.id().equals(id))
                    .findFirst();
        }
    }

    /** Renders one group as a JSON object. */
    public static String group(GroupView view, MemberId self) {
        return Json.object(json -> writeFields(json, view, self));
    }

    /** Renders all groups, for {@code GET /v1/groups} and for the snapshot event. */
    static String groups(
            List<GroupView> views, MemberId self, boolean leaving, Collection<Notice.RemovedFromGroup> removals) {
        return Json.object(json -> {
            json.writeFieldName("self");
            writeMember(json, self, Names.shownIn(views));
            json.writeBooleanField("leaving", leaving);
            json.writeArrayFieldStart("groups");
            for (GroupView view : views) {
                json.writeStartObject();
                writeFields(json, view, self);
                json.writeEndObject();
            }
            json.writeEndArray();
            if (!removals.isEmpty()) {
                json.writeArrayFieldStart("removed");
                for (Notice.RemovedFromGroup removal : removals) {
                    json.writeRawValue(removed(removal));
                }
                json.writeEndArray();
            }
        });
    }

    /** Renders a group that this member was removed from. */
    public static String removed(Notice.RemovedFromGroup removal) {
        return Json.object(json -> {
            json.writeStringField("group", removal.groupEpoch().group());
            json.writeNumberField("epoch", removal.groupEpoch().epoch());
            json.writeStringField("reason", apiName(removal.reason()));
            json.writeStringField("fuse", REMOVED);
            json.writeArrayFieldStart("members");
            json.writeEndArray();
        });
    }

    static void writeMember(JsonGenerator json, MemberId id, Names names) throws IOException {
        Optional<RosterMember> found = names.of(id);
        json.writeStartObject();
        writeIdentity(
                json,
                id,
                found.map(RosterMember::name).orElse(""),
                found.map(RosterMember::node).orElse(""));
        json.writeEndObject();
    }

    static void writeMembers(JsonGenerator json, String field, List<MemberId> ids, Names names) throws IOException {
        json.writeArrayFieldStart(field);
        for (MemberId id : ids) {
            writeMember(json, id, names);
        }
        json.writeEndArray();
    }

    static void writeCause(JsonGenerator json, BurnCause cause, Names names) throws IOException {
        json.writeObjectFieldStart("cause");
        json.writeStringField("kind", apiName(cause.kind()));
        if (cause.verdict().isPresent()) {
            json.writeStringField("verdict", apiName(cause.verdict().get()));
        }
        if (cause.trigger() != Trigger.NONE) {
            json.writeStringField(
                    "trigger",
                    CaseFormat.UPPER_UNDERSCORE.to(
                            CaseFormat.UPPER_CAMEL, cause.trigger().name()));
        }
        if (cause.lifeless().isPresent()) {
            json.writeObjectFieldStart("lifeless");
            json.writeStringField("place", cause.lifeless().get().place());
            json.writeNumberField("limitSeconds", cause.lifeless().get().limitSeconds());
            json.writeEndObject();
        }
        writeMembers(json, "subjects", cause.subjects(), names);
        json.writeFieldName("origin");
        writeMember(json, cause.origin(), names);
        json.writeStringField("detail", cause.detail());
        json.writeBooleanField("uncorroborated", cause.uncorroborated());
        json.writeEndObject();
    }

    /** Writes the fields of a hang into the current object. */
    static void writeHang(JsonGenerator json, Hang hang, Names names) throws IOException {
        json.writeNumberField("seconds", Math.round(hang.millis() / 100.0) / 10.0);
        writeMembers(json, "members", hang.members(), names);
        json.writeStringField("because", hang.because());
        if (!hang.processes().isEmpty()) {
            json.writeArrayFieldStart("processes");
            for (Hang.HungProcess process : hang.processes()) {
                writeProcess(json, process, names);
            }
            json.writeEndArray();
        }
        if (!hang.diagnosis().errorLines().isEmpty()) {
            json.writeStringField(
                    "errorLines", String.join("\n", hang.diagnosis().errorLines()));
        }
        if (!hang.diagnosis().output().isEmpty()) {
            json.writeStringField("output", String.join("\n", hang.diagnosis().output()));
        }
    }

    private static void writeProcess(JsonGenerator json, Hang.HungProcess process, Names names) throws IOException {
        json.writeStartObject();
        json.writeFieldName("member");
        writeMember(json, process.member(), names);
        json.writeNumberField("rank", process.rank());
        json.writeNumberField("pid", process.pid());
        json.writeStringField("location", process.location());
        json.writeEndObject();
    }

    private static void writeProgress(JsonGenerator json, Progress progress, Names names) throws IOException {
        if (progress.step().isPresent()) {
            json.writeNumberField("step", progress.step().getAsLong());
        }
        if (progress.hang().isPresent()) {
            json.writeObjectFieldStart("hang");
            writeHang(json, progress.hang().get(), names);
            json.writeEndObject();
        }
    }

    /** Returns the API name of a fuse state. */
    public static String apiName(FuseState fuse) {
        return switch (fuse) {
            case FORMING -> "Forming";
            case INTACT -> "Intact";
            case BURNT -> "Burnt";
        };
    }

    /** Returns the API name of a member state. */
    public static String apiName(MemberState state) {
        return switch (state) {
            case FORMING -> "Forming";
            case MISSING -> "Missing";
            case HEALTHY -> "Healthy";
            case SUSPECTED -> "Suspected";
            case FAILED -> "Failed";
            case LEFT -> "Left";
        };
    }

    /** Returns the API name of a verdict. */
    public static String apiName(VerdictKind kind) {
        return switch (kind) {
            case LEFT -> "Left";
            case APPLICATION_FAILED -> "ApplicationFailed";
            case REPORTED -> "Reported";
            case LINK_DEGRADED -> "LinkDegraded";
            case UNREACHABLE -> "Unreachable";
            case ISOLATED -> "Isolated";
        };
    }

    /** Returns the API name of a kind of cause. */
    public static String apiName(BurnCause.Kind kind) {
        return switch (kind) {
            case VERDICT -> "Verdict";
            case SIGNAL -> "Signal";
            case NOT_FORMED -> "NotFormed";
            case EPOCH_LOST -> "EpochLost";
            case TOMBSTONE -> "Tombstone";
        };
    }

    /** Returns the API name of the reason for a removal. */
    public static String apiName(RemovalReason reason) {
        return switch (reason) {
            case POD_ENDING -> "PodEnding";
            case POD_DELETED -> "PodDeleted";
            case NOT_SELECTED -> "NotSelected";
            case GROUP_DELETED -> "GroupDeleted";
            case UNKNOWN -> "Unknown";
        };
    }

    private static void writeFields(JsonGenerator json, GroupView view, MemberId self) throws IOException {
        json.writeStringField("group", view.groupEpoch().group());
        json.writeNumberField("epoch", view.groupEpoch().epoch());
        json.writeNumberField("revision", view.revision());
        json.writeStringField("fuse", apiName(view.fuse()));
        if (view.cause().isPresent()) {
            writeCause(json, view.cause().get(), Names.shownIn(List.of(view)));
        }
        json.writeArrayFieldStart("members");
        List<MemberView> sorted = view.members().stream()
                .sorted(Comparator.comparing(m -> m.member().id()))
                .toList();
        for (MemberView member : sorted) {
            json.writeStartObject();
            writeIdentity(
                    json,
                    member.member().id(),
                    member.member().name(),
                    member.member().node());
            json.writeStringField(
                    "address", PeerAddress.hostAndPort(member.member().address()));
            json.writeBooleanField("self", member.member().id().equals(self));
            json.writeNumberField("joinedRevision", member.member().joinedRevision());
            if (member.member().rankOrder() > 0) {
                json.writeNumberField("rankOrder", member.member().rankOrder());
            }
            json.writeStringField("state", apiName(member.state()));
            json.writeNumberField("levelMilli", member.levelMilli());
            json.writeNumberField("votes", member.votes());
            json.writeNumberField("observers", member.observers());
            if (member.state() == MemberState.FAILED && member.verdict().isPresent()) {
                json.writeStringField("verdict", apiName(member.verdict().get()));
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        writeProgress(json, view.progress(), Names.shownIn(List.of(view)));
    }

    private static void writeIdentity(JsonGenerator json, MemberId id, String name, String node) throws IOException {
        json.writeStringField("id", id.value());
        json.writeStringField("name", name);
        json.writeStringField("node", node);
    }
}
