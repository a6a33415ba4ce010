package dev.fusebox.operator.health.model;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * A multimap from a string to a set of values, for look-ups such as the pods on a node. Values keep their order of
 * insertion. A key without values takes no memory, so keys that come and go do not pile up. Not thread-safe.
 */
public final class Index<V> {
    private final Map<String, Set<V>> values = new HashMap<>();

    /** Adds the value under the key. */
    public void add(String key, V value) {
        values.computeIfAbsent(key, absent -> new LinkedHashSet<>(2)).add(value);
    }

    /** Removes the value from the key. */
    public void remove(String key, V value) {
        Set<V> ofKey = values.get(key);
        if (ofKey != null && ofKey.remove(value) && ofKey.isEmpty()) {
            values.remove(key);
        }
    }

    /** Returns a view of the key's values, valid until the next change. */
    public Set<V> get(String key) {
        return Collections.unmodifiableSet(values.getOrDefault(key, Set.of()));
    }

    /** Returns the number of keys. */
    public int size() {
        return values.size();
    }

    /** Removes all keys. */
    public void clear() {
        values.clear();
    }
}
