package dev.fusebox.agent.health;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.base.CaseFormat;
import dev.fusebox.agent.http.Json;
import dev.fusebox.core.detect.DetectorFactory;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.hang.Activity;
import dev.fusebox.core.hang.Hang;
import dev.fusebox.core.member.GroupView.MemberView;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.ObserverView;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Renders {@code /v1/view}. It writes numbers, fixed words and the roster's names, and no text of an application. */
final class ViewJson {
    static final int MAX_SUBJECTS = 256;
    static final int MAX_SUBJECTS_PER_GROUP = 64;

    private final JsonGenerator json;
    private final MemberId self;
    private int room = MAX_SUBJECTS;
    private boolean truncated;

    private ViewJson(JsonGenerator json, MemberId self) {
        this.json = json;
        this.self = self;
    }

    static String render(MemberId self, List<ObserverView> views, Map<String, ObservedBurn> burns, long nowNanos) {
        return Json.object(json -> new ViewJson(json, self).write(views, burns, nowNanos));
    }

    private void write(List<ObserverView> views, Map<String, ObservedBurn> burns, long nowNanos) throws IOException {
        json.writeObjectFieldStart("self");
        writeIdentity(
                self,
                views.stream()
                        .flatMap(view -> view.roster().member(self).stream())
                        .findFirst());
        json.writeEndObject();
        json.writeArrayFieldStart("groups");
        for (ObserverView view : views) {
            json.writeStartObject();
            writeEpoch(view);
            writeSubjects(view.subjects());
            writeProgress(view);
            ObservedBurn burn = burns.get(view.roster().groupEpoch().group());
            if (burn != null && burn.notice().groupEpoch().equals(view.roster().groupEpoch())) {
                writeBurn(burn, view.roster(), nowNanos);
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        if (truncated) {
            json.writeBooleanField("truncated", true);
        }
    }

    private void writeEpoch(ObserverView view) throws IOException {
        Roster roster = view.roster();
        json.writeStringField("group", roster.groupEpoch().group());
        json.writeNumberField("epoch", roster.groupEpoch().epoch());
        json.writeStringField("fuse", word(view.fuse()));
        json.writeNumberField("size", roster.size());
        json.writeStringField("detector", roster.detection().detector().specName());
        json.writeNumberField("threshold", DetectorFactory.threshold(roster.detection()));
    }

    private void writeSubjects(List<ObserverView.Subject> subjects) throws IOException {
        int count = Math.min(subjects.size(), Math.min(room, MAX_SUBJECTS_PER_GROUP));
        room -= count;
        truncated |= count < subjects.size();
        json.writeArrayFieldStart("subjects");
        for (ObserverView.Subject subject : subjects.subList(0, count)) {
            MemberView view = subject.view();
            json.writeStartObject();
            writeIdentity(view.member().id(), Optional.of(view.member()));
            json.writeStringField("state", word(view.state()));
            json.writeNumberField("phi", view.levelMilli() / 1e3);
            json.writeStringField("link", word(subject.contact().link()));
            writeMillis("silentMilliseconds", subject.contact().silentNanos());
            json.writeNumberField("votes", view.votes());
            json.writeNumberField("observers", view.observers());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void writeProgress(ObserverView view) throws IOException {
        Optional<Hang> hang = view.progress().hang().filter(_ -> view.fuse() == FuseState.INTACT);
        String role = role(view.activity(), hang);
        json.writeStringField("progress", word(view.progress().state()));
        json.writeStringField("role", role);
        if (view.activity().isPresent()) {
            Activity activity = view.activity().get();
            // The largest int stands for an application that has made no progress yet.
            if (activity.idleMillis() < Integer.MAX_VALUE) {
                json.writeNumberField("idleMilliseconds", activity.idleMillis());
            }
            if (activity.step().isPresent()) {
                json.writeNumberField("step", activity.step().getAsLong());
            }
        }
        writeNames("waitsFor", role.equals("Waits") ? hang.orElseThrow().members() : List.of(), view.roster());
        if (hang.isPresent()) {
            json.writeObjectFieldStart("hang");
            json.writeNumberField("milliseconds", hang.get().millis());
            writeNames("members", hang.get().members(), view.roster());
            json.writeEndObject();
        }
    }

    private String role(Optional<Activity> activity, Optional<Hang> hang) {
        if (hang.isPresent() && hang.get().members().contains(self)) {
            return "Hangs";
        }
        if (activity.isEmpty()) {
            return "Unknown";
        }
        if (activity.get().idleMillis() == 0) {
            return "Works";
        }
        return hang.isPresent() ? "Waits" : "Idle";
    }

    private void writeBurn(ObservedBurn burn, Roster roster, long nowNanos) throws IOException {
        Notice.FuseBurnt notice = burn.notice();
        json.writeObjectFieldStart("burn");
        json.writeStringField("how", burn.how());
        writeNames("members", notice.cause().subjects(), roster);
        writeMillis("agoMilliseconds", nowNanos - burn.atNanos());
        if (notice.contact().isPresent()) {
            writeMillis("lastHeardMilliseconds", notice.contact().get().silentNanos());
        }
        if (notice.detectionNanos() > 0) {
            writeMillis("suspectedMilliseconds", notice.detectionNanos());
        }
        if (burn.lastStep().isPresent()) {
            writeMillis(
                    "lastProgressMilliseconds",
                    burn.atNanos() - burn.lastStep().get().atNanos());
        }
        json.writeEndObject();
    }

    private void writeIdentity(MemberId id, Optional<RosterMember> member) throws IOException {
        json.writeStringField("id", id.value());
        json.writeStringField("name", name(id, member));
        json.writeStringField("node", member.map(RosterMember::node).orElse(""));
    }

    private void writeNames(String field, List<MemberId> ids, Roster roster) throws IOException {
        json.writeArrayFieldStart(field);
        for (MemberId id : ids) {
            json.writeString(name(id, roster.member(id)));
        }
        json.writeEndArray();
    }

    private void writeMillis(String field, long nanos) throws IOException {
        json.writeNumberField(field, Nanos.toMillis(nanos));
    }

    private static String name(MemberId id, Optional<RosterMember> member) {
        return member.map(RosterMember::name).filter(name -> !name.isEmpty()).orElse(id.value());
    }

    private static String word(Enum<?> value) {
        return CaseFormat.UPPER_UNDERSCORE.to(CaseFormat.UPPER_CAMEL, value.name());
    }
}
