package dev.fusebox.operator.leader;

import dev.fusebox.proto.v1.Takeover;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The replicas whose Lease this one took over, and that have not answered its announcement yet. Most of them are dead,
 * so the calls become rarer and finally stop. They outlast this replica's term, because its successor knows only the
 * last holder. Thread-safe.
 */
final class Predecessors {
    private static final long GIVE_UP_NANOS = TimeUnit.HOURS.toNanos(1);

    /** The pause after a call is the time since the takeover, divided by this. */
    private static final int BACKOFF_DIVISOR = 10;

    private final String ownAddress;
    private final TakeoverSender sender;
    private final Map<LeaseRecord, Schedule> pending = new LinkedHashMap<>();

    private record Schedule(long takeoverNanos, long dueNanos) {}

    Predecessors(String ownAddress, TakeoverSender sender) {
        this.ownAddress = ownAddress;
        this.sender = sender;
    }

    /** Adds the holder of a replaced claim, unless the claim names no address. */
    synchronized void add(LeaseRecord replaced, long nowNanos) {
        if (!replaced.address().isEmpty()) {
            pending.put(replaced, new Schedule(nowNanos, nowNanos));
        }
    }

    /** Makes the calls that are due. */
    synchronized void announce(long nowNanos) {
        pending.values().removeIf(schedule -> nowNanos - schedule.takeoverNanos() >= GIVE_UP_NANOS);
        for (Map.Entry<LeaseRecord, Schedule> entry : List.copyOf(pending.entrySet())) {
            LeaseRecord claim = entry.getKey();
            Schedule schedule = entry.getValue();
            if (nowNanos - schedule.dueNanos() >= 0) {
                long pauseNanos = (nowNanos - schedule.takeoverNanos()) / BACKOFF_DIVISOR;
                pending.put(claim, new Schedule(schedule.takeoverNanos(), nowNanos + pauseNanos));
                Takeover takeover = Takeover.newBuilder()
                        .setToken(claim.token())
                        .setLeaderAddress(ownAddress)
                        .build();
                sender.send(claim.address(), takeover, () -> remove(claim));
            }
        }
    }

    private synchronized void remove(LeaseRecord claim) {
        pending.remove(claim);
    }
}
