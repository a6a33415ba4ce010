package dev.fusebox.operator.leader;

import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Says whether this replica may write. Leadership expires by the clock alone, so it also ends if the election thread
 * hangs or the process was paused. Thread-safe.
 */
public final class Leadership {
    private final LongSupplier clock;
    private volatile State state = new State(LeaderElectionRole.UNDECIDED, 0, 0, 0, Optional.empty());

    /**
     * A consistent snapshot.
     *
     * @param validUntilNanos when the leadership expires unless it is renewed
     */
    private record State(
            LeaderElectionRole role,
            long term,
            long sinceNanos,
            long validUntilNanos,
            Optional<String> leaderAddress) {}

    /** Creates a leadership in the role UNDECIDED. */
    public Leadership(LongSupplier clock) {
        this.clock = clock;
    }

    /** Returns a permanent leadership, for a single replica without an election. */
    public static Leadership alone(LongSupplier clock) {
        Leadership alone = new Leadership(clock);
        alone.state = new State(
                LeaderElectionRole.LEADING,
                1,
                clock.getAsLong(),
                clock.getAsLong() + Long.MAX_VALUE / 2,
                Optional.empty());
        return alone;
    }

    /** Returns whether this replica leads now. Call right before each write. */
    public boolean isLeader() {
        State now = state;
        return now.role == LeaderElectionRole.LEADING && now.validUntilNanos - clock.getAsLong() > 0;
    }

    /** Returns whether this replica leads, or may lead again in the same term once it has renewed the Lease. */
    public boolean hasTerm() {
        return state.role.hasTerm();
    }

    /** Returns this replica's role. */
    public LeaderElectionRole role() {
        return state.role;
    }

    /** Returns this replica's current or last term, which exceeds those of all earlier leaders; 0 if it never led. */
    public long term() {
        return state.term;
    }

    /**
     * Returns the monotonic time from which the warm-up counts: the start of the term, or later after a gap in the
     * leadership. Valid only while this replica leads.
     */
    public long sinceNanos() {
        return state.sinceNanos;
    }

    /** Returns the host:port at which the leader accepts agents, if it is another replica and known to be alive. */
    public Optional<String> leaderAddress() {
        return state.leaderAddress;
    }

    long validUntilNanos() {
        return state.validUntilNanos;
    }

    void leads(long term, long sinceNanos, long validUntilNanos) {
        state = new State(LeaderElectionRole.LEADING, term, sinceNanos, validUntilNanos, Optional.empty());
    }

    void suspended() {
        State now = state;
        state = new State(
                LeaderElectionRole.SUSPENDED, now.term, now.sinceNanos, now.validUntilNanos, Optional.empty());
    }

    void undecided() {
        State now = state;
        state = new State(
                LeaderElectionRole.UNDECIDED, now.term, now.sinceNanos, now.validUntilNanos, Optional.empty());
    }

    void follows(Optional<String> leaderAddress) {
        State now = state;
        state = new State(LeaderElectionRole.FOLLOWING, now.term, now.sinceNanos, now.validUntilNanos, leaderAddress);
    }
}
