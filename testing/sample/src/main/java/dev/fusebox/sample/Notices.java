package dev.fusebox.sample;

import dev.fusebox.client.AgentException;
import dev.fusebox.client.Event;
import dev.fusebox.client.Json;
import java.io.PrintStream;
import java.util.List;
import java.util.StringJoiner;

/**
 * Turns events into lines {@code told <event> <nanoTime> <group> <epoch> [detail]}; the detail is {@code key=value}
 * words. What a late listener learns of a fuse only by a snapshot ends with {@code by=snapshot}.
 */
final class Notices {
    private final PrintStream out;

    Notices(PrintStream out) {
        this.out = out;
    }

    void hear(Event event) {
        StringJoiner words = new StringJoiner(" ");
        words.add("told " + event.name() + " " + event.heardNanos() + " " + event.group() + " " + event.epoch());
        Json data = event.data();
        if (event.name().equals(Event.SNAPSHOT)) {
            add(words, "fuse", data.field("fuse").text());
            add(words, "members", "" + data.field("members").items().size());
        } else {
            detail(words, data);
        }
        add(words, "by", event.late() ? "snapshot" : "");
        out.println(words);
    }

    /** An event that makes no sense; the agent's absence is in the log of the stream. */
    void missed(AgentException why) {
        if (why.reason() == AgentException.Reason.NOT_UNDERSTOOD) {
            out.println("agent events " + why.getMessage());
        }
    }

    private static void detail(StringJoiner words, Json data) {
        Json member = data.field("member");
        add(words, "member", person(member));
        add(words, "node", member.field("node").text());
        add(words, "verdict", data.field("verdict").text());
        add(words, "reason", data.field("reason").text());
        Json cause = data.field("cause");
        add(words, "cause", cause.field("kind").text());
        add(words, "verdict", cause.field("verdict").text());
        List<String> subjects =
                cause.field("subjects").items().stream().map(Notices::person).toList();
        add(words, "subjects", String.join(",", subjects));
        add(words, "origin", person(cause.field("origin")));
    }

    /** The name that people know, or the id where there is none. */
    private static String person(Json member) {
        String name = member.field("name").text();
        return name.isEmpty() ? member.field("id").text() : name;
    }

    private static void add(StringJoiner words, String key, String value) {
        if (!value.isEmpty()) {
            words.add(key + "=" + value.replace(' ', '_'));
        }
    }
}
