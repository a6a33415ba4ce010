package dev.fusebox.measure.soak;

import dev.fusebox.harness.audit.History;
import dev.fusebox.harness.audit.History.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Keeps what people and machines do. Not thread-safe. */
final class EventLog {
    private final List<Span> lost = new ArrayList<>();
    private final List<Span> taken = new ArrayList<>();
    private final List<Span> without = new ArrayList<>();
    private final List<String> burns = new ArrayList<>();

    /** Before its power is cut. */
    void nodeLost(String node) {
        begin(lost, node);
    }

    /** After it is Ready again, whether under its old object or a new one. */
    void nodeBack(String node) {
        end(lost, node);
    }

    /** After a person has made it unschedulable. */
    void nodeTaken(String node) {
        begin(taken, node);
    }

    /** Before the person makes it schedulable. */
    void nodeGiven(String node) {
        end(taken, node);
    }

    /** After it was deleted. */
    void groupGone(String namespace) {
        begin(without, namespace);
    }

    /** Before it is created. */
    void groupComes(String namespace) {
        end(without, namespace);
    }

    /** A group burnt though nothing had failed. */
    void burnt(String what) {
        burns.add(what);
    }

    List<String> burns() {
        return List.copyOf(burns);
    }

    History history() {
        return new History(lost, taken, without);
    }

    private static void begin(List<Span> spans, String name) {
        spans.add(new Span(name, Instant.now(), Instant.MAX));
    }

    private static void end(List<Span> spans, String name) {
        Instant now = Instant.now();
        spans.replaceAll(span ->
                span.name().equals(name) && span.to().equals(Instant.MAX) ? new Span(name, span.from(), now) : span);
    }
}
