package dev.fusebox.operator.health;

/**
 * Tracks which epoch and fuse of a group are persisted, and infers outages of the API server from delayed writes. Not
 * thread-safe; time is an argument.
 */
final class PersistedEpoch {
    /** A status write takes a fraction of this. An epoch that is safe without the write waits no longer for it. */
    private static final long WRITE_NANOS = 200_000_000L;

    /** After a write is pending this long, the API server counts as unavailable. */
    private static final long OUTAGE_NANOS = 2_000_000_000L;

    /** Watches reconnect within this time after an outage. */
    static final long WATCH_NANOS = 35_000_000_000L;

    private GroupState.EpochState life;
    private long upToDateNanos;
    private long awayNanos;

    PersistedEpoch(GroupState.EpochState life, long nowNanos) {
        this.life = life;
        this.upToDateNanos = nowNanos;
        this.awayNanos = nowNanos - WATCH_NANOS;
    }

    /** Records a persisted epoch and fuse; an older epoch is ignored. */
    void confirmed(GroupState.EpochState newer) {
        if (newer.epoch() >= life.epoch()) {
            life = newer;
        }
    }

    /** Compares the current epoch and fuse with the persisted ones, to detect an outage. */
    void update(GroupState.EpochState now, long nowNanos) {
        if (matches(now)) {
            upToDateNanos = nowNanos;
        } else if (nowNanos - upToDateNanos >= OUTAGE_NANOS) {
            awayNanos = nowNanos;
        }
    }

    boolean matches(GroupState.EpochState now) {
        return life.equals(now);
    }

    boolean includes(long epoch) {
        return life.epoch() == epoch;
    }

    boolean isOverdue(long nowNanos) {
        return nowNanos - upToDateNanos >= WRITE_NANOS;
    }

    /** Returns whether watch events may be stale, because the API server is or recently was unavailable. */
    boolean isLate(long nowNanos) {
        return nowNanos - awayNanos < WATCH_NANOS;
    }
}
