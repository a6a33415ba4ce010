package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.model.EpochState;

/**
 * Tracks which epoch and fuse of a group are persisted, and infers outages of the API server from delayed writes.
 *
 * <p>An epoch's number is persisted before any agent receives it, and a burn before the next epoch begins. This keeps
 * two leaders from each beginning an epoch with a part of the group. If an epoch leaves out fewer than minMembers,
 * another leader has too few for an epoch of its own, so the group need not wait for slow writes. If the burn's write
 * only waits behind those of other groups, one write stores the burn and the next epoch together. Not thread-safe; time
 * is an argument.
 */
public final class PersistedEpoch {
    /** A status write takes a fraction of this. An epoch that is safe without the write waits no longer for it. */
    private static final long WRITE_NANOS = 200_000_000L;

    /** After a write is pending this long, the API server counts as unavailable. */
    private static final long OUTAGE_NANOS = 2_000_000_000L;

    /** Watches reconnect within this time after an outage. */
    static final long WATCH_NANOS = 35_000_000_000L;

    private EpochState life;
    private long upToDateNanos;
    private long awayNanos;
    private long otherStoredNanos;
    private boolean leftTooFewOut;

    PersistedEpoch(EpochState life, long nowNanos) {
        this.life = life;
        this.upToDateNanos = nowNanos;
        this.awayNanos = nowNanos - WATCH_NANOS;
        this.otherStoredNanos = nowNanos - NextEpoch.REFORM_DELAY_NANOS;
    }

    /** Records when the API server last stored a new epoch or fuse of any group. */
    public void apiServerStored(long atNanos) {
        otherStoredNanos = atNanos;
    }

    /** Records that an epoch begins, and whether it leaves out too few pods for another leader's epoch. */
    void epochBegins(boolean tooFewOut) {
        leftTooFewOut = tooFewOut;
    }

    /** Records a persisted epoch and fuse; an older epoch is ignored. */
    public void confirmed(EpochState newer) {
        if (newer.epoch() >= life.epoch()) {
            life = newer;
        }
    }

    /** Compares the current epoch and fuse with the persisted ones, to detect an outage. */
    public void update(EpochState now, long nowNanos) {
        if (matches(now)) {
            upToDateNanos = nowNanos;
        } else if (nowNanos - upToDateNanos >= OUTAGE_NANOS) {
            awayNanos = nowNanos;
        }
    }

    public boolean matches(EpochState now) {
        return life.equals(now);
    }

    /**
     * Returns whether the epoch after {@code ended} may begin.
     *
     * @param tooFewOut whether it would leave out too few pods for another leader's epoch
     */
    boolean mayBegin(EpochState ended, long burntNanos, boolean tooFewOut, long nowNanos) {
        boolean burnIsQueued = includes(ended.epoch()) && otherStoredNanos - burntNanos > 0;
        return matches(ended) || burnIsQueued || (isOverdue(nowNanos) && tooFewOut);
    }

    /** Returns whether agents may receive the current epoch. */
    boolean maySend(long epoch, long nowNanos) {
        return includes(epoch) || (isOverdue(nowNanos) && leftTooFewOut);
    }

    private boolean includes(long epoch) {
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
