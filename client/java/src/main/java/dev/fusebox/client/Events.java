package dev.fusebox.client;

import dev.fusebox.client.AgentException.Reason;
import dev.fusebox.client.EventReader.Raw;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/**
 * The events of this pod's groups, in order, each once. After a lost connection the stream resumes after the last event
 * received. If the agent no longer has that position, or was restarted, it sends a snapshot. A missed removal or change of a fuse
 * in the snapshot follows as a separate event, so a caller that waits for {@code fuse-burnt} does not miss it. For one
 * reading thread; other threads may call {@link #close}.
 */
public final class Events implements AutoCloseable {
    private final Reconnecting lines;
    private final Queue<Event> heard = new ArrayDeque<>();
    private final Map<String, Long> newestBurntEpoch = new HashMap<>();
    private final Map<String, Long> newestIntactEpoch = new HashMap<>();
    private final Set<String> removed = new HashSet<>();
    private EventReader reader = new EventReader(System::nanoTime);
    private String lastId = "";

    /** A read that {@link #poll} began. While it is present, only its thread touches the fields above. */
    private Optional<Future<Event>> reading = Optional.empty();

    /** Opens the stream after the given event, or with a snapshot if the id is empty. */
    interface Opening {
        Exchange open(String lastId, Duration timeout) throws IOException;
    }

    /** Blocks until the first snapshot has arrived, so that no later event is missed. */
    Events(Opening opening, ConnectionListener listener, RandomGenerator random, Reconnecting.Time time)
            throws AgentException, InterruptedException {
        lines = new Reconnecting(
                timeout -> {
                    reader = new EventReader(time::nanos);
                    return opening.open(lastId, timeout);
                },
                listener,
                random,
                time);
        read();
    }

    /**
     * Waits for the next event.
     *
     * @throws AgentException if the agent is unreachable for minutes; the method may be called again
     */
    public Event next() throws AgentException, InterruptedException {
        return reading.isPresent() ? finish(reading.get()) : take();
    }

    /**
     * Returns the next event, or nothing if none comes in time. With zero it never waits. Reading goes on in a background
     * thread, which also calls the {@link ConnectionListener}, so a timeout or an interrupt loses no event.
     *
     * @throws AgentException like {@link #next}
     * @throws IllegalStateException if the stream is closed
     */
    public Optional<Event> poll(Duration timeout) throws AgentException, InterruptedException {
        if (reading.isEmpty() && !heard.isEmpty()) {
            return Optional.of(heard.remove());
        }
        Future<Event> read = reading.orElseGet(this::takeInBackground);
        reading = Optional.of(read);
        try {
            read.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
        } catch (TimeoutException none) {
            return Optional.empty();
        } catch (ExecutionException failed) {
            // Thrown below, as its own type.
        }
        return Optional.of(finish(read));
    }

    @Override
    public void close() {
        lines.close();
    }

    private Future<Event> takeInBackground() {
        FutureTask<Event> task = new FutureTask<>(this::take);
        Thread.ofPlatform().daemon().name("fusebox-events").start(task);
        return task;
    }

    private Event finish(Future<Event> read) throws AgentException, InterruptedException {
        try {
            Event event = read.get();
            reading = Optional.empty();
            return event;
        } catch (ExecutionException failed) {
            reading = Optional.empty();
            if (failed.getCause() instanceof AgentException known) {
                throw known;
            }
            throw failed.getCause() instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalStateException(failed);
        }
    }

    private Event take() throws AgentException, InterruptedException {
        while (heard.isEmpty()) {
            read();
        }
        return heard.remove();
    }

    private void read() throws AgentException, InterruptedException {
        Optional<Raw> event = Optional.empty();
        while (event.isEmpty()) {
            // Read the line first: that may reconnect, which replaces the reader.
            String line = lines.line();
            event = reader.read(line);
        }
        hear(event.get());
    }

    private void hear(Raw event) throws AgentException {
        lastId = event.id().isEmpty() ? lastId : event.id();
        Json data;
        try {
            data = Json.read(event.data());
        } catch (IllegalArgumentException malformed) {
            throw new AgentException(Reason.NOT_UNDERSTOOD, "malformed " + event.name() + " " + malformed.getMessage());
        }
        if (event.name().equals(Event.SNAPSHOT)) {
            data.field("groups").items().forEach(group -> snapshot(group, event.heardNanos()));
            data.field("removed")
                    .items()
                    .forEach(group -> catchUp(new Event(Event.GROUP_REMOVED, group, true, event.heardNanos())));
        } else {
            Event one = new Event(event.name(), data, false, event.heardNanos());
            remember(one);
            heard.add(one);
        }
    }

    private void snapshot(Json group, long heardNanos) {
        heard.add(new Event(Event.SNAPSHOT, group, false, heardNanos));
        String name = switch (group.field("fuse").text()) {
            case "Burnt" -> Event.FUSE_BURNT;
            case "Intact" -> Event.FUSE_INTACT;
            default -> "";
        };
        catchUp(new Event(name, group, true, heardNanos));
    }

    private void catchUp(Event late) {
        if (remember(late)) {
            heard.add(late);
        }
    }

    /** Records a fuse event or a removal, and returns whether it is new. Returns false for other events. */
    private boolean remember(Event event) {
        if (event.name().equals(Event.GROUP_REMOVED)) {
            // A new group of the same name counts its epochs from 1.
            newestBurntEpoch.remove(event.group());
            newestIntactEpoch.remove(event.group());
            return removed.add(event.group());
        }
        removed.remove(event.group());
        return switch (event.name()) {
            case Event.FUSE_BURNT -> raise(newestBurntEpoch, event);
            case Event.FUSE_INTACT -> raise(newestIntactEpoch, event);
            default -> false;
        };
    }

    private static boolean raise(Map<String, Long> newestEpoch, Event event) {
        boolean news = event.epoch() > newestEpoch.getOrDefault(event.group(), Long.MIN_VALUE);
        newestEpoch.merge(event.group(), event.epoch(), Math::max);
        return news;
    }
}
