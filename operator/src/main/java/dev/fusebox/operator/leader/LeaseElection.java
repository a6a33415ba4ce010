package dev.fusebox.operator.leader;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * Decides from the observed Lease whether to claim it, and how long this replica's claim is valid. Does no I/O. Time is
 * an argument, in monotonic nanoseconds of this process; the timestamps in a Lease come from another host and are
 * ignored.
 *
 * <p>A claim is valid for {@link #VALID_NANOS} from the start of the request that wrote it. A rival takes over no
 * earlier than {@link #DURATION_SECONDS} after it saw that write. So there are never two leaders, as long as clock rates
 * differ by less than the ratio of the two.
 *
 * <p>A rival counts only the time in which it could read the Lease, because the holder probably could not renew it in
 * the rest. So the holder keeps its term through an outage of the API server. Not thread-safe.
 */
final class LeaseElection {
    /** How long a rival must see the Lease unchanged before it takes over. */
    static final int DURATION_SECONDS = 7;

    /** How long a claim is valid after its write began. */
    static final long VALID_NANOS = 5_000_000_000L;

    /** Agents are not redirected to a holder that has not renewed for this long. A live one renews every 1 to 2 s. */
    static final long ALIVE_NANOS = 5_000_000_000L;

    /** The time that a read takes beyond this counts as an outage. */
    private static final long SLOW_READ_NANOS = 2_000_000_000L;

    private final String self;
    private final String address;
    private Optional<LeaseRecord> seen = Optional.empty();

    /** For how long this replica has seen the Lease unchanged, without outages. */
    private long unchangedNanos;

    private long readNanos;

    /** Whether a request has failed since the last read. */
    private boolean blind;

    /** The last claim of another replica, until that one releases it or this one announces the takeover. */
    private Optional<LeaseRecord> rival = Optional.empty();

    /** The address that a successor has announced, until the next read. */
    private Optional<String> announced = Optional.empty();

    private Optional<LeaseRecord> own = Optional.empty();
    private long validUntilNanos;
    private boolean observed;
    private long highestTerm;

    /**
     * Creates an election that has not seen the Lease yet.
     *
     * @param self an identity that is unique among concurrent processes
     * @param address host:port at which this replica accepts agents
     */
    LeaseElection(String self, String address) {
        this.self = self;
        this.address = address;
    }

    /**
     * Records the Lease as just read.
     *
     * @param begunNanos when the request started
     */
    void observe(Optional<LeaseRecord> claim, long begunNanos, long nowNanos) {
        boolean same = claim.map(LeaseRecord::version).equals(seen.map(LeaseRecord::version));
        if (!same || seen.isEmpty()) {
            unchangedNanos = 0;
        } else if (!blind) {
            unchangedNanos += begunNanos - readNanos + Math.min(nowNanos - begunNanos, SLOW_READ_NANOS);
        }
        if (claim.isPresent() && !claim.get().holder().equals(self)) {
            rival = claim.filter(other -> !other.released());
        }
        seen = claim;
        readNanos = nowNanos;
        blind = false;
        announced = Optional.empty();
        observed = true;
        highestTerm = Math.max(highestTerm, claim.map(LeaseRecord::term).orElse(0L));
        // A replaced claim is over, even if the Lease is free now. A newer version of this replica's claim comes from a
        // write with a lost response, and does not extend the validity.
        own = own.flatMap(mine -> claim.filter(c -> c.holder().equals(self) && c.term() == mine.term()));
    }

    /** Records that a request has failed. */
    void failed() {
        blind = true;
    }

    /** Returns whether a request has failed since the last read. */
    boolean isBlind() {
        return blind;
    }

    /** Returns whether this replica's claim has that token. */
    boolean hasToken(String token) {
        return own.filter(mine -> !token.isEmpty()
                        && MessageDigest.isEqual(
                                mine.token().getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8)))
                .isPresent();
    }

    /** Gives up this replica's claim, because the replica at that address has announced that it took over. */
    void replacedBy(String successorAddress) {
        own = Optional.empty();
        announced = Optional.of(successorAddress);
    }

    /** Returns the claim of another replica that this replica's claim has replaced, once. */
    Optional<LeaseRecord> takePredecessor() {
        if (own.isEmpty()) {
            return Optional.empty();
        }
        Optional<LeaseRecord> replaced = rival;
        rival = Optional.empty();
        return replaced;
    }

    /** Returns the claim to write now; empty if another replica may hold the Lease. */
    Optional<LeaseRecord> claim() {
        if (own.isPresent()) {
            return own;
        }
        boolean free = seen.isEmpty()
                || seen.get().released()
                || seen.get().holder().equals(self)
                || unchangedNanos >= TimeUnit.SECONDS.toNanos(DURATION_SECONDS);
        return free
                ? Optional.of(new LeaseRecord(self, address, UUID.randomUUID().toString(), highestTerm + 1, ""))
                : Optional.empty();
    }

    /** Returns whether the Lease was ever read. */
    boolean observed() {
        return observed;
    }

    /** Returns the version that a write must replace. */
    Optional<String> versionToReplace() {
        return seen.map(LeaseRecord::version);
    }

    /**
     * Records that this replica's claim was written.
     *
     * @param begunNanos when the request started
     */
    void wrote(LeaseRecord written, long begunNanos, long nowNanos) {
        observe(Optional.of(written), begunNanos, nowNanos);
        own = Optional.of(written);
        validUntilNanos = begunNanos + VALID_NANOS;
    }

    /** Returns this replica's claim, even if it has expired. */
    Optional<LeaseRecord> own() {
        return own;
    }

    /** Returns whether this replica's claim is valid. */
    boolean leads(long nowNanos) {
        return own.isPresent() && validUntilNanos - nowNanos > 0;
    }

    long validUntilNanos() {
        return validUntilNanos;
    }

    /** Returns the record that releases the Lease. */
    LeaseRecord release(LeaseRecord mine) {
        return new LeaseRecord("", "", "", mine.term(), "");
    }

    /**
     * Returns the address of another replica that held the Lease at the last read, and had renewed it recently. While
     * requests fail, any holder counts: during an outage of the API server, it still serves the agents.
     */
    Optional<String> leaderAddress() {
        return announced
                .or(() -> seen.filter(c -> !c.released() && !c.holder().equals(self))
                        .filter(c -> blind || unchangedNanos < ALIVE_NANOS)
                        .map(LeaseRecord::address))
                .filter(a -> !a.isEmpty());
    }
}
