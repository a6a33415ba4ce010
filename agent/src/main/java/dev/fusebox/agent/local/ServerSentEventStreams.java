package dev.fusebox.agent.local;

import dev.fusebox.agent.count.AgentCounters;
import dev.fusebox.agent.count.DropReason;
import dev.fusebox.agent.http.HttpResponder;
import dev.fusebox.agent.http.StreamingBody;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Streams events to subscribers. A subscriber has a position in the ring instead of a queue. A subscriber that falls
 * out of the ring is disconnected, and reconnects with the last id it saw. On the loop's thread.
 */
final class ServerSentEventStreams {
    /** Maximum number of concurrent subscribers in each {@link ConnectionPool}. */
    static final int MAX_SUBSCRIBERS = 16;

    private final EventRing ring;
    private final AgentCounters counts;
    private final List<Subscriber> subscribers = new ArrayList<>();

    ServerSentEventStreams(EventRing ring, AgentCounters counts) {
        this.ring = ring;
        this.counts = counts;
    }

    /**
     * Starts an event stream.
     *
     * @param snapshot supplies the current state, which is sent first if the stream cannot be resumed
     */
    void subscribe(ConnectionPool pool, String lastEventId, HttpResponder responder, Supplier<String> snapshot) {
        if (subscribers.stream().filter(other -> other.pool == pool).count() >= MAX_SUBSCRIBERS) {
            responder.error(429, "there are " + MAX_SUBSCRIBERS + " event streams already: close one");
            return;
        }
        Subscriber subscriber = new Subscriber(pool);
        subscriber.body = responder.stream("text/event-stream", subscriber);
        subscribers.add(subscriber);
        OptionalLong resumed = ring.resumable(lastEventId);
        if (resumed.isPresent()) {
            subscriber.seenId = resumed.getAsLong();
        } else {
            subscriber.seenId = ring.lastId();
            subscriber.body.write(new ServerSentEvent(ring.lastId(), "snapshot", snapshot.get()).text());
        }
        subscriber.writable();
    }

    void publish(String name, String data) {
        ring.add(name, data);
        for (Subscriber subscriber : List.copyOf(subscribers)) {
            subscriber.writable();
        }
    }

    /** Sends a keep-alive on each writable stream. */
    void beat() {
        for (Subscriber subscriber : List.copyOf(subscribers)) {
            if (subscriber.body.isWritable()) {
                subscriber.body.write(": beat\n\n");
            }
        }
    }

    private final class Subscriber implements StreamingBody.Listener {
        private final ConnectionPool pool;
        private StreamingBody body = Unopened.BODY;
        private long seenId;

        Subscriber(ConnectionPool pool) {
            this.pool = pool;
        }

        @Override
        public void writable() {
            if (!ring.covers(seenId)) {
                counts.count(DropReason.SLOW_SUBSCRIBER);
                subscribers.remove(this);
                body.end();
                return;
            }
            while (seenId < ring.lastId() && body.isWritable()) {
                ServerSentEvent next = ring.after(seenId).get(0);
                // Advance before writing: a large write may call this method again before it returns.
                seenId = next.id();
                body.write(next.text());
            }
        }

        @Override
        public void closed() {
            subscribers.remove(this);
        }
    }

    /** A placeholder that discards writes until the response has started. */
    private enum Unopened implements StreamingBody {
        BODY;

        @Override
        public boolean isWritable() {
            return false;
        }

        @Override
        public void write(String text) {}

        @Override
        public void end() {}
    }
}
