package dev.fusebox.operator.health.model;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A map that drops the entry that was inserted first when it exceeds its capacity. The operator keeps what agents
 * report in such maps, so that a faulty agent cannot fill its memory. Not thread-safe.
 */
public final class BoundedMap<K, V> extends LinkedHashMap<K, V> {
    private static final long serialVersionUID = 1L;
    private final int capacity;

    /** Creates an empty map. */
    public BoundedMap(int capacity) {
        this.capacity = capacity;
    }

    @Override
    protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
        return size() > capacity;
    }
}
