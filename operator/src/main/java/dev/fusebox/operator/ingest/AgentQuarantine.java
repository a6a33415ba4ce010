package dev.fusebox.operator.ingest;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Locks out agents that send too many invalid messages. Each agent has a leaky bucket: a refused message adds its
 * weight, and {@value #LEAK_PER_SECOND} leaks out per second. At {@value #LIMIT} the agent is quarantined for a minute;
 * the time doubles with each repeat within an hour, up to 16 min. Bounded. Thread-safe; monotonic time is an argument.
 */
final class AgentQuarantine {
    static final int LIMIT = 100;
    static final double LEAK_PER_SECOND = 0.5;
    static final long FIRST_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_DOUBLINGS = 4;
    private static final long MEMORY_NANOS = TimeUnit.HOURS.toNanos(1);
    private static final int MAX_AGENTS = 20_000;

    private final Map<String, Entry> entries = new LinkedHashMap<>();

    private static final class Entry {
        double strikes;
        long lastNanos;
        long untilNanos;
        int times;

        Entry(long nowNanos) {
            lastNanos = nowNanos;
            untilNanos = nowNanos;
        }
    }

    /**
     * Counts a refused message against the agent.
     *
     * @return whether this message starts a quarantine
     */
    synchronized boolean strike(String uid, double weight, long nowNanos) {
        if (weight <= 0 || uid.isEmpty()) {
            return false;
        }
        Entry entry = entries.computeIfAbsent(uid, id -> new Entry(nowNanos));
        makeRoom();
        if (entry.untilNanos - nowNanos > 0) {
            return false;
        }
        if (nowNanos - entry.lastNanos >= MEMORY_NANOS) {
            entry.times = 0;
        }
        double leaked = (nowNanos - entry.lastNanos) * 1e-9 * LEAK_PER_SECOND;
        entry.strikes = Math.max(0, entry.strikes - leaked) + weight;
        entry.lastNanos = nowNanos;
        // Allows for rounding errors in the sum of many small weights.
        if (entry.strikes < LIMIT - 1e-6) {
            return false;
        }
        entry.strikes = 0;
        entry.untilNanos = nowNanos + (FIRST_NANOS << Math.min(MAX_DOUBLINGS, entry.times));
        entry.times++;
        return true;
    }

    /** Returns the remaining time of the agent's quarantine; 0 if it is not quarantined. */
    synchronized long remainingNanos(String uid, long nowNanos) {
        Entry entry = entries.get(uid);
        return entry == null ? 0 : Math.max(0, entry.untilNanos - nowNanos);
    }

    private void makeRoom() {
        Iterator<String> oldest = entries.keySet().iterator();
        if (entries.size() > MAX_AGENTS) {
            oldest.next();
            oldest.remove();
        }
    }
}
