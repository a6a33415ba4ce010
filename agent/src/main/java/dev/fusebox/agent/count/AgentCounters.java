package dev.fusebox.agent.count;

import dev.fusebox.core.member.MetricCounter;
import java.util.concurrent.atomic.AtomicLongArray;

/** Counters since the start. Thread-safe. */
public final class AgentCounters {
    private final AtomicLongArray counters = new AtomicLongArray(MetricCounter.values().length);
    private final AtomicLongArray drops = new AtomicLongArray(DropReason.values().length);

    public void count(MetricCounter counter) {
        counters.incrementAndGet(counter.ordinal());
    }

    public void count(DropReason drop) {
        drops.incrementAndGet(drop.ordinal());
    }

    public long of(MetricCounter counter) {
        return counters.get(counter.ordinal());
    }

    public long of(DropReason drop) {
        return drops.get(drop.ordinal());
    }
}
