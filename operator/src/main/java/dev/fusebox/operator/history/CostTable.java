package dev.fusebox.operator.history;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/** A bounded table of sums by name. It drops the names that have been out of use for longest. Thread-safe. */
final class CostTable {
    /** The most nodes that Kubernetes supports in one cluster. */
    static final int CAPACITY = 5_000;

    static final long RETENTION_NANOS = Duration.ofDays(7).toNanos();

    private record Row(Cost sum, long usedNanos) {}

    private final SequencedMap<String, Row> rows = new LinkedHashMap<>();

    /** Adds to the sum of that name, and marks it as in use. */
    synchronized void add(String name, Cost cost, long nowNanos) {
        Row before = rows.get(name);
        rows.putLast(name, new Row(before == null ? cost : before.sum().plus(cost), nowNanos));
        while (rows.size() > CAPACITY || nowNanos - rows.firstEntry().getValue().usedNanos() > RETENTION_NANOS) {
            rows.pollFirstEntry();
        }
    }

    synchronized Map<String, Cost> sums() {
        Map<String, Cost> sums = new HashMap<>();
        rows.forEach((name, row) -> sums.put(name, row.sum()));
        return sums;
    }
}
