package dev.fusebox.operator.leader;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes part in the leader election until closed: reads or renews the Lease every second. Closing releases the Lease, so
 * that the next replica need not wait; close the candidate after everything that writes.
 */
public final class LeaderCandidate implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderCandidate.class);
    private static final long ROUND_MILLISECONDS = 1_000;
    private static final long JITTER_MILLISECONDS = 100;
    private static final long CLOSE_MILLISECONDS = 6_000;

    private final LeaseStore store;
    private final String self;
    private final LeaseElection election;
    private final Leadership leadership;
    private final LeadershipListener listener;
    private final LongSupplier clock;
    private final Thread thread;
    private volatile long roundBeganNanos;
    private long leadingSinceNanos;

    /**
     * Creates a candidate without starting it.
     *
     * @param clock monotonic nanoseconds
     */
    public LeaderCandidate(
            LeaseStore store,
            String self,
            String address,
            Leadership leadership,
            LeadershipListener listener,
            LongSupplier clock) {
        this.store = store;
        this.self = self;
        this.election = new LeaseElection(self, address);
        this.leadership = leadership;
        this.listener = listener;
        this.clock = clock;
        this.roundBeganNanos = clock.getAsLong();
        this.thread = Thread.ofPlatform().name("election").daemon().unstarted(this::run);
    }

    /** Returns the nanoseconds since the last round began; the measure of liveness. Thread-safe. */
    public long lagNanos() {
        return clock.getAsLong() - roundBeganNanos;
    }

    /** Starts the election thread. */
    public void start() {
        thread.start();
    }

    /** Returns whether this replica holds the Lease, by a fresh read; empty if the read fails. Thread-safe. */
    public Optional<Boolean> holdsLease() {
        try {
            return Optional.of(leadership.isLeader()
                    && store.read().filter(c -> c.holder().equals(self)).isPresent());
        } catch (LeaseStore.Unavailable fault) {
            return Optional.empty();
        }
    }

    /** Reads, claims or renews the Lease once, and updates the role. */
    public void round() {
        roundBeganNanos = clock.getAsLong();
        try {
            attempt();
        } catch (LeaseStore.Unavailable fault) {
            LOG.debug("the Lease: {}", fault.getMessage());
        } catch (RuntimeException defect) {
            LOG.error("internal error in the election, trying again; please report this", defect);
        }
        conclude();
    }

    @Override
    public void close() {
        thread.interrupt();
        try {
            if (thread.isAlive() && !thread.join(Duration.ofMillis(CLOSE_MILLISECONDS))) {
                LOG.warn("cannot release the Lease, because the election hangs: another replica leads once it expires");
                return;
            }
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
            return;
        }
        release();
    }

    private void release() {
        Optional<LeaseRecord> mine = election.own();
        if (mine.isEmpty()) {
            return;
        }
        leadership.follows(Optional.empty());
        try {
            store.write(election.release(mine.get()), election.versionToReplace());
            LOG.info("term={} the Lease is released", mine.get().term());
        } catch (LeaseStore.Unavailable fault) {
            LOG.warn(
                    "term={} the Lease could not be released ({}): another replica leads once it expires",
                    mine.get().term(),
                    fault.getMessage());
        }
    }

    private void run() {
        try {
            while (true) {
                round();
                long jitter = ThreadLocalRandom.current().nextLong(JITTER_MILLISECONDS);
                TimeUnit.MILLISECONDS.sleep(ROUND_MILLISECONDS + jitter);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt() throws LeaseStore.Unavailable {
        if (election.own().isEmpty()) {
            election.observe(store.read(), clock.getAsLong());
        }
        Optional<LeaseRecord> claim = election.claim(clock.getAsLong());
        if (claim.isEmpty()) {
            return;
        }
        long begun = clock.getAsLong();
        Optional<LeaseRecord> written = store.write(claim.get(), election.versionToReplace());
        if (written.isPresent()) {
            election.wrote(written.get(), begun, clock.getAsLong());
        } else {
            election.observe(store.read(), clock.getAsLong());
        }
    }

    private void conclude() {
        long now = clock.getAsLong();
        LeaderElectionRole before = leadership.role();
        long termBefore = leadership.term();
        if (election.leads(now)) {
            long term = election.own().map(LeaseRecord::term).orElse(0L);
            boolean goesOn = before == LeaderElectionRole.LEADING && term == termBefore;
            leadingSinceNanos = goesOn ? leadingSinceNanos : now;
            leadership.leads(term, leadingSinceNanos, election.validUntilNanos());
            if (before == LeaderElectionRole.SUSPENDED && term == termBefore) {
                listener.resumed();
            } else if (!goesOn) {
                listener.leading(term);
            }
        } else if (election.own().isPresent()) {
            if (before == LeaderElectionRole.LEADING) {
                leadership.suspended();
                listener.suspended();
            }
        } else if (election.observed()) {
            leadership.follows(election.leaderAddress());
            if (before != LeaderElectionRole.FOLLOWING) {
                listener.following();
            }
        }
    }
}
