package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.model.EpochState;

/**
 * Decides when a group may start its next epoch, given what the API server has stored in the group's status. It also
 * infers an outage of the API server from a status write that stays pending.
 *
 * <p>Normally an epoch's number is stored before any agent receives it, and the epoch's burn before the next epoch
 * begins. Otherwise an old and a new leader of the operator could each begin an epoch with a part of the group. There
 * are two shortcuts. When an epoch leaves out fewer than {@code minMembers} pods, another leader has too few for an
 * epoch of its own, so the group need not wait for slow writes. When the burn's write is only queued behind those of
 * other groups, one write stores the burn and the next epoch together. Not thread-safe; time is an argument.
 */
public final class PersistedEpoch {
    /**
     * When an epoch leaves out fewer than {@code minMembers} pods, it waits only this long for the status write,
     * because another leader could form no epoch from those pods. A write normally takes a fraction of this.
     */
    private static final long WRITE_NANOS = 200_000_000L;

    /** When a write has been pending for this long, the API server counts as unavailable. */
    private static final long OUTAGE_NANOS = 2_000_000_000L;

    /** The time that watches may need to reconnect after an outage. Until then, the cached pods may be stale. */
    static final long WATCH_RECONNECT_NANOS = 35_000_000_000L;

    /** The epoch's number and fuse, as the API server has stored them. */
    private EpochState stored;
    /** When the stored state was last seen to equal the current one. */
    private long upToDateNanos;
    /** When the API server last counted as unavailable. */
    private long lastOutageNanos;

    /** When the API server last stored a new epoch or fuse of any group, which shows that it works. */
    private long otherStoredNanos;
    /** Whether the current epoch left out fewer than {@code minMembers} pods when it began. */
    private boolean leftTooFewOut;

    PersistedEpoch(EpochState stored, long nowNanos) {
        this.stored = stored;
        this.upToDateNanos = nowNanos;
        this.lastOutageNanos = nowNanos - WATCH_RECONNECT_NANOS;
        // When the stored status shows a burn, CurrentEpoch takes this same time as the time of that burn. With a later
        // time here, mayBegin would assume that the API server has stored a status since the burn.
        this.otherStoredNanos = nowNanos - NextEpoch.REFORM_DELAY_NANOS;
    }

    /** Records when the API server last stored a new epoch or fuse of any group. */
    public void apiServerStored(long atNanos) {
        otherStoredNanos = atNanos;
    }

    /** Records that an epoch begins, and whether it leaves out fewer than {@code minMembers} pods. */
    void epochBegins(boolean tooFewOut) {
        leftTooFewOut = tooFewOut;
    }

    /** Records a persisted epoch and fuse; an older epoch is ignored. */
    public void confirmed(EpochState newer) {
        if (newer.epoch() >= stored.epoch()) {
            stored = newer;
        }
    }

    /** Compares the current epoch and fuse with the persisted ones, to detect an outage. */
    public void update(EpochState now, long nowNanos) {
        if (matches(now)) {
            upToDateNanos = nowNanos;
        } else if (nowNanos - upToDateNanos >= OUTAGE_NANOS) {
            lastOutageNanos = nowNanos;
        }
    }

    /** Returns whether the API server has stored exactly this epoch and fuse. */
    public boolean matches(EpochState now) {
        return stored.equals(now);
    }

    /**
     * Returns whether the epoch after {@code ended} may begin.
     *
     * @param tooFewOut whether the new epoch would leave out fewer than {@code minMembers} pods, so that another leader
     *     could form no epoch from them
     */
    boolean mayBegin(EpochState ended, long burntNanos, boolean tooFewOut, long nowNanos) {
        // When the API server has stored another group's status since the burn, it works, and this burn only waits its
        // turn.
        boolean burnIsQueued = includes(ended.epoch()) && otherStoredNanos - burntNanos > 0;
        return matches(ended) || burnIsQueued || (isOverdue(nowNanos) && tooFewOut);
    }

    /**
     * Returns whether agents may receive the current epoch. Its number must be stored first, unless the write is
     * overdue and the epoch left out fewer than {@code minMembers} pods.
     */
    boolean maySend(long epoch, long nowNanos) {
        return includes(epoch) || (isOverdue(nowNanos) && leftTooFewOut);
    }

    private boolean includes(long epoch) {
        return stored.epoch() == epoch;
    }

    /** Returns whether the pending status write has taken longer than {@link #WRITE_NANOS}. */
    boolean isOverdue(long nowNanos) {
        return nowNanos - upToDateNanos >= WRITE_NANOS;
    }

    /** Returns whether watch events may be stale, because the API server is or recently was unavailable. */
    boolean isLate(long nowNanos) {
        return nowNanos - lastOutageNanos < WATCH_RECONNECT_NANOS;
    }
}
