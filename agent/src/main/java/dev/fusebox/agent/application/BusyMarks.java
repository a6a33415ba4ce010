package dev.fusebox.agent.application;

import dev.fusebox.core.time.Nanos;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/** The application's marks for silent work. Each is a sign of life until its end. Not thread-safe. */
final class BusyMarks {
    /** Beyond this number, the mark that ends first is dropped. The others cover its time. */
    static final int MAX_MARKS = 1_024;

    private final Map<String, Long> endNanosById = new HashMap<>();

    /** Begins a mark, or moves its end. A length of 0 ends it. */
    void set(String id, long lengthNanos, long nowNanos) {
        if (lengthNanos == 0) {
            endNanosById.computeIfPresent(id, (same, endNanos) -> Math.min(endNanos, nowNanos));
            return;
        }
        endNanosById.values().removeIf(endNanos -> endNanos <= nowNanos);
        endNanosById.put(id, nowNanos + lengthNanos);
        if (endNanosById.size() > MAX_MARKS) {
            endNanosById.values().remove(Collections.min(endNanosById.values()));
        }
    }

    void endAll(long nowNanos) {
        endNanosById.replaceAll((id, endNanos) -> Math.min(endNanos, nowNanos));
    }

    /** Returns the time since the last mark ended: 0 while one is open, and very long if there was none. */
    long unmarkedMillis(long nowNanos) {
        return endNanosById.isEmpty()
                ? Long.MAX_VALUE
                : Math.max(0, Nanos.toMillis(nowNanos - Collections.max(endNanosById.values())));
    }
}
