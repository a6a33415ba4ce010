package dev.fusebox.core.fuse;

import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.time.Nanos;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Recently burnt epochs, kept to correct peers that still advertise them. Bounded. Not thread-safe. */
public final class EpochTombstones {
    /** Ten minutes: more than twice any time bound of the protocol. */
    public static final long LIFE_NANOS = Nanos.ofMillis(600_000);

    /** More burns than a member sees in ten minutes. On overflow the oldest tombstone is dropped. */
    public static final int CAPACITY = 1_024;

    private final Map<GroupEpoch, Long> burntAtNanos = new LinkedHashMap<>();

    /** Remembers a burnt epoch. */
    public void add(GroupEpoch groupEpoch, long nowNanos) {
        prune(nowNanos);
        if (burntAtNanos.containsKey(groupEpoch)) {
            return;
        }
        if (burntAtNanos.size() >= CAPACITY) {
            burntAtNanos.remove(burntAtNanos.keySet().iterator().next());
        }
        burntAtNanos.put(groupEpoch, nowNanos);
    }

    /** Returns whether that epoch burnt here. */
    public boolean contains(GroupEpoch groupEpoch) {
        return burntAtNanos.containsKey(groupEpoch);
    }

    /** Returns the burnt epochs, oldest first. */
    public List<GroupEpoch> all() {
        return List.copyOf(burntAtNanos.keySet());
    }

    EpochTombstones copy() {
        EpochTombstones copy = new EpochTombstones();
        copy.burntAtNanos.putAll(burntAtNanos);
        return copy;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof EpochTombstones tombstones && burntAtNanos.equals(tombstones.burntAtNanos);
    }

    @Override
    public int hashCode() {
        return burntAtNanos.hashCode();
    }

    private void prune(long nowNanos) {
        burntAtNanos.values().removeIf(at -> nowNanos - at > LIFE_NANOS);
    }
}
