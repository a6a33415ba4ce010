package dev.fusebox.agent.local;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Buffers the most recent events for subscribers that reconnect or fall behind. Not thread-safe. */
final class EventRing {
    /** Number of events kept. */
    static final int CAPACITY = 256;

    /** Room for 1024 events per millisecond of a session, with ids below 2^53 until the year 2248. */
    private static final int COUNTER_BITS = 10;

    private final List<ServerSentEvent> events = new ArrayList<>();
    private long lastId;

    /**
     * Creates an empty ring.
     *
     * @param startMillis the wall clock time of this session's start, which gives later sessions larger ids even without saved state
     */
    EventRing(long startMillis) {
        lastId = startMillis << COUNTER_BITS;
    }

    ServerSentEvent add(String name, String data) {
        ServerSentEvent event = new ServerSentEvent(++lastId, name, data);
        events.add(event);
        if (events.size() > CAPACITY) {
            events.remove(0);
        }
        return event;
    }

    /** Returns the id of the newest event, or the initial id if there is no event yet. */
    long lastId() {
        return lastId;
    }

    /** Returns the events after the id, oldest first. Requires that the ring {@link #covers} the id. */
    List<ServerSentEvent> after(long id) {
        return events.subList((int) (events.size() - (lastId - id)), events.size());
    }

    /** Returns whether all events after the id are still in the ring. */
    boolean covers(long id) {
        return id <= lastId && id >= lastId - events.size();
    }

    /** Returns the id in a Last-Event-ID header, if all later events are still in the ring. */
    OptionalLong resumable(String header) {
        try {
            long id = Long.parseLong(header);
            return covers(id) ? OptionalLong.of(id) : OptionalLong.empty();
        } catch (NumberFormatException none) {
            return OptionalLong.empty();
        }
    }
}
