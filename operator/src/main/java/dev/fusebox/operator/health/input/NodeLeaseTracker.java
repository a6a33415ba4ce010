package dev.fusebox.operator.health.input;

import dev.fusebox.operator.rules.Lease;
import java.util.HashMap;
import java.util.Map;

/**
 * Judges from each node's Lease whether its kubelet is still alive, as evidence before a pod on that node is repaired
 * or replaced. It measures how long ago the Lease last changed, by this process's monotonic clock. The timestamp in a
 * Lease comes from another host's clock, so it is only compared for equality.
 *
 * <p>A missing renewal is evidence only if the watch would have delivered it. So a node's state is unknown in three
 * cases: while the watch is broken; after that and at the first sight of a Lease, until the node's Lease has changed or
 * has been watched for its whole duration; and while no node's Lease has changed for half a Lease's duration, which
 * means that the API server is silent or the operator is cut off. Not thread-safe.
 */
public final class NodeLeaseTracker {
    /**
     * How long the watch may be disconnected before it counts as broken. A routine reconnect takes a moment, and
     * resumes without missing anything.
     */
    static final long BROKEN_NANOS = 5_000_000_000L;

    private final Map<String, Entry> entries = new HashMap<>();
    private boolean working = true;
    private long brokenSinceNanos;
    /** When any node's Lease was last renewed. */
    private long lastChangeNanos = Long.MIN_VALUE;

    /**
     * What is known of one node's Lease.
     *
     * @param renewed the renewal time that the Lease states
     * @param changedNanos when a renewal was last seen, or else when the watching began
     * @param changed whether a renewal has been seen since the watching began
     */
    private record Entry(
            String renewed, long durationNanos, long watchedSinceNanos, long changedNanos, boolean changed) {
        Entry reset(long nowNanos) {
            return new Entry(renewed, durationNanos, nowNanos, nowNanos, false);
        }

        long ageNanos(long nowNanos) {
            return nowNanos - changedNanos;
        }

        boolean known(long nowNanos) {
            return changed || nowNanos - watchedSinceNanos >= durationNanos;
        }
    }

    /**
     * Records a node's Lease as delivered by the watch.
     *
     * @param renewed the Lease's renewal time, compared for equality only
     * @param durationNanos how long a renewal is valid
     */
    public void onLease(String node, String renewed, long durationNanos, long nowNanos) {
        Entry before = entries.get(node);
        if (before == null) {
            entries.put(node, new Entry(renewed, durationNanos, nowNanos, nowNanos, false));
        } else if (!before.renewed.equals(renewed)) {
            entries.put(node, new Entry(renewed, durationNanos, before.watchedSinceNanos, nowNanos, true));
            lastChangeNanos = nowNanos;
        }
    }

    /** Forgets a deleted Lease. */
    public void onDelete(String node) {
        entries.remove(node);
    }

    /**
     * Records whether the watch is connected. Call at least once per second, because an outage is timed by these calls.
     * After an outage of at least {@link #BROKEN_NANOS}, every Lease counts as newly watched, because renewals may have
     * been missed.
     */
    public void watching(boolean connected, long nowNanos) {
        if (working && !connected) {
            brokenSinceNanos = nowNanos;
        } else if (!working && connected && nowNanos - brokenSinceNanos >= BROKEN_NANOS) {
            entries.replaceAll((node, entry) -> entry.reset(nowNanos));
        }
        working = connected;
    }

    /** Returns how fresh the node's Lease is. */
    public Lease freshness(String node, long nowNanos) {
        Entry entry = entries.get(node);
        if (entry == null || !entry.known(nowNanos) || mayMissRenewals(entry, nowNanos)) {
            return Lease.UNKNOWN;
        }
        long age = entry.ageNanos(nowNanos);
        if (age >= entry.durationNanos) {
            return Lease.EXPIRED;
        }
        return age >= entry.durationNanos / 2 ? Lease.HALF_EXPIRED : Lease.FRESH;
    }

    /** Returns whether renewals may be happening without reaching the operator. */
    private boolean mayMissRenewals(Entry entry, long nowNanos) {
        boolean broken = !working && nowNanos - brokenSinceNanos >= BROKEN_NANOS;
        boolean noRenewals = lastChangeNanos == Long.MIN_VALUE || nowNanos - lastChangeNanos >= entry.durationNanos / 2;
        return broken || noRenewals;
    }
}
