package dev.fusebox.measure.soak;

import dev.fusebox.harness.audit.History;
import dev.fusebox.harness.audit.History.Span;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Records the events that the soak test causes, to check the operator's actions against them. Not thread-safe. */
final class EventLog {
    private final List<Span> lost = new ArrayList<>();
    private final List<Span> taken = new ArrayList<>();
    private final List<Span> without = new ArrayList<>();
    private final List<String> burns = new ArrayList<>();

    /** Call before the node's power is cut. */
    void nodeLost(String node) {
        begin(lost, node);
    }

    /** Call after the node is Ready again, under its old object or a new one. */
    void nodeBack(String node) {
        end(lost, node);
    }

    /** Call after an administrator has cordoned the node. */
    void nodeCordoned(String node) {
        begin(taken, node);
    }

    /** Call before the administrator uncordons the node. */
    void nodeUncordoned(String node) {
        end(taken, node);
    }

    /** Call after the group was deleted. */
    void groupDeleted(String namespace) {
        begin(without, namespace);
    }

    /** Call before the group is created. */
    void groupCreated(String namespace) {
        end(without, namespace);
    }

    /** Records a burn that no failure caused. */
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
