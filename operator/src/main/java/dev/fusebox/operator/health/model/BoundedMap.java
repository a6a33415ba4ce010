package dev.fusebox.operator.health.model;

import java.util.LinkedHashMap;
import java.util.Map;

/** A map that drops its oldest entry when it exceeds its capacity. */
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
