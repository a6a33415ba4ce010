package dev.fusebox.client;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Reads the text/event-stream format (WHATWG HTML, "Server-sent events", section 9.2.6): fields by line, an event ends
 * with an empty line, a line that starts with a colon is a comment. One for each connection: an event that was cut off
 * is dropped, as the format demands.
 */
final class EventReader {
    private final LongSupplier nanoClock;
    private String id = "";
    private String name = "";
    private StringBuilder data = new StringBuilder();
    private long heardNanos;

    EventReader(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /**
     * An event with its data still unparsed.
     *
     * @param id the position from which to resume the stream; empty if the event had none
     * @param heardNanos when its data had been read
     */
    record Raw(String id, String name, String data, long heardNanos) {}

    /** Consumes a line. Returns the event that the line completes, if that event has data. */
    Optional<Raw> read(String line) {
        if (line.isEmpty()) {
            Optional<Raw> event = data.isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Raw(id, name.isEmpty() ? "message" : name, data.toString(), heardNanos));
            id = "";
            name = "";
            data = new StringBuilder();
            return event;
        }
        int colon = line.indexOf(':');
        String field = colon < 0 ? line : line.substring(0, colon);
        String value = colon < 0 ? "" : line.substring(colon + 1);
        value = value.startsWith(" ") ? value.substring(1) : value;
        switch (field) {
            case "id" -> id = value;
            case "event" -> name = value;
            case "data" -> {
                heardNanos = nanoClock.getAsLong();
                data.append(data.isEmpty() ? "" : "\n").append(value);
            }
            default -> {
                // Comments and unknown fields are ignored.
            }
        }
        return Optional.empty();
    }
}
