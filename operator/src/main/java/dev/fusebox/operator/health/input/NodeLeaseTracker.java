package dev.fusebox.operator.health.input;

import dev.fusebox.operator.rules.Lease;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks when each node's Lease last changed, by this process's monotonic clock. The timestamp in a Lease comes from
 * another host and is only compared for equality.
 *
 * <p>A missing renewal is evidence only if the watch would have delivered it. So freshness is unknown while the watch
 * is broken; after that, until the Lease has changed or has been watched for its whole duration; and while no Lease
 * changes at all, which means that the API server is silent or the operator is cut off. Not thread-safe.
 */
public final class NodeLeaseTracker {
    /**
     * A watch that reconnects within this time resumes without missing anything. Routine reconnects are not instant.
     */
    static final long BROKEN_NANOS = 5_000_000_000L;

    private final Map<String, Entry> entries = new HashMap<>();
    private boolean working = true;
    private long brokenSinceNanos;
    private long lastChangeNanos = Long.MIN_VALUE;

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

    /** Records whether the watch is connected. Call at least once per second. */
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
        if (entry == null || !entry.known(nowNanos) || inDoubt(entry, nowNanos)) {
            return Lease.UNKNOWN;
        }
        long age = entry.ageNanos(nowNanos);
        if (age >= entry.durationNanos) {
            return Lease.EXPIRED;
        }
        return age >= entry.durationNanos / 2 ? Lease.HALF_EXPIRED : Lease.FRESH;
    }

    private boolean inDoubt(Entry entry, long nowNanos) {
        boolean broken = !working && nowNanos - brokenSinceNanos >= BROKEN_NANOS;
        boolean noRenewals = lastChangeNanos == Long.MIN_VALUE || nowNanos - lastChangeNanos >= entry.durationNanos / 2;
        return broken || noRenewals;
    }
}
