package dev.fusebox.operator.leader;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.proto.v1.Takeover;
import dev.fusebox.proto.v1.TakeoverReply;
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
 *
 * <p>The candidate's lock guards the election and the calls of the listener. It is never held during a request, so an
 * announced takeover takes effect while a renewal hangs.
 */
public final class LeaderCandidate implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderCandidate.class);
    private static final long ROUND_MILLISECONDS = 1_000;
    private static final long JITTER_MILLISECONDS = 100;
    private static final long CLOSE_MILLISECONDS = 6_000;
    private static final long WARM_UP_NANOS = TimeUnit.SECONDS.toNanos(Limits.WARM_UP_SECONDS);

    /** A kubelet renews its Lease every 10 s. */
    private static final long CATCH_UP_NANOS = TimeUnit.SECONDS.toNanos(15);

    private final LeaseStore store;
    private final String self;
    private final LeaseElection election;
    private final Predecessors predecessors;
    private final Leadership leadership;
    private final LeadershipListener listener;
    private final LongSupplier clock;
    private final Thread thread;
    private volatile long roundBeganNanos;

    /** A record to store, and the version that it must replace. */
    private record Write(LeaseRecord claim, Optional<String> over) {}

    /**
     * Creates a candidate without starting it.
     *
     * @param clock monotonic nanoseconds
     */
    public LeaderCandidate(
            LeaseStore store,
            String self,
            String address,
            TakeoverSender sender,
            Leadership leadership,
            LeadershipListener listener,
            LongSupplier clock) {
        this.store = store;
        this.self = self;
        this.election = new LeaseElection(self, address);
        this.predecessors = new Predecessors(address, sender);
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
            failed();
            LOG.debug("the Lease: {}", fault.getMessage());
        } catch (RuntimeException defect) {
            LOG.error("internal error in the election, trying again; please report this", defect);
        }
        conclude();
        predecessors.announce(clock.getAsLong());
    }

    /**
     * Handles a successor's announcement: this replica follows, if the token is that of its claim and the claim has
     * expired. Thread-safe.
     */
    public synchronized TakeoverReply onTakeover(Takeover takeover) {
        if (!election.hasToken(takeover.getToken())) {
            return TakeoverReply.getDefaultInstance();
        }
        if (election.leads(clock.getAsLong())) {
            return TakeoverReply.newBuilder().setRepeat(true).build();
        }
        election.replacedBy(takeover.getLeaderAddress());
        conclude();
        return TakeoverReply.getDefaultInstance();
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
        Optional<Write> release = resign();
        if (release.isEmpty()) {
            return;
        }
        long term = release.get().claim().term();
        try {
            store.write(release.get().claim(), release.get().over());
            LOG.info("term={} the Lease is released", term);
        } catch (LeaseStore.Unavailable fault) {
            LOG.warn(
                    "term={} the Lease could not be released ({}): another replica leads once it expires",
                    term,
                    fault.getMessage());
        }
    }

    private synchronized Optional<Write> resign() {
        Optional<LeaseRecord> mine = election.own();
        mine.ifPresent(claim -> leadership.follows(Optional.empty()));
        return mine.map(claim -> new Write(election.release(claim), election.versionToReplace()));
    }

    private void run() {
        try {
            while (!Thread.currentThread().isInterrupted()) {
                long begun = clock.getAsLong();
                round();
                long jitter = ThreadLocalRandom.current().nextLong(JITTER_MILLISECONDS);
                // A round's own time counts, so that a renewal that timed out is repeated before a rival takes over.
                long tookMilliseconds = TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - begun);
                TimeUnit.MILLISECONDS.sleep(ROUND_MILLISECONDS + jitter - tookMilliseconds);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    private void attempt() throws LeaseStore.Unavailable {
        if (!hasClaim()) {
            read();
        }
        if (!write()) {
            read();
            // The conflict may come from this replica's own write, whose response was lost.
            if (hasClaim() && !write()) {
                read();
            }
        }
    }

    private void read() throws LeaseStore.Unavailable {
        long begun = clock.getAsLong();
        Optional<LeaseRecord> lease = store.read();
        synchronized (this) {
            election.observe(lease, begun, clock.getAsLong());
        }
    }

    /** Claims or renews the Lease if this replica may. Returns false on a conflict. */
    private boolean write() throws LeaseStore.Unavailable {
        Optional<Write> write = nextWrite();
        if (write.isEmpty()) {
            return true;
        }
        long begun = clock.getAsLong();
        Optional<LeaseRecord> written =
                store.write(write.get().claim(), write.get().over());
        synchronized (this) {
            written.ifPresent(claim -> election.wrote(claim, begun, clock.getAsLong()));
        }
        return written.isPresent();
    }

    private synchronized Optional<Write> nextWrite() {
        return election.claim().map(claim -> new Write(claim, election.versionToReplace()));
    }

    private synchronized boolean hasClaim() {
        return election.own().isPresent();
    }

    private synchronized void failed() {
        election.failed();
    }

    private synchronized void conclude() {
        long now = clock.getAsLong();
        election.takePredecessor().ifPresent(replaced -> predecessors.add(replaced, now));
        if (election.leads(now)) {
            lead(election.own().orElseThrow().term(), now);
        } else if (election.own().isPresent()) {
            if (leadership.role() == LeaderElectionRole.LEADING) {
                leadership.suspended();
                listener.suspended();
            }
        } else if (election.observed()) {
            follow();
        }
    }

    private void lead(long term, long nowNanos) {
        if (!leadership.hasTerm() || term != leadership.term()) {
            leadership.leads(term, nowNanos, election.validUntilNanos());
            listener.leading(term);
            return;
        }
        long expiryNanos = leadership.validUntilNanos();
        leadership.leads(term, warmUpStartNanos(nowNanos - expiryNanos, nowNanos), election.validUntilNanos());
        // The clock is read again: a writer may have found the old claim expired until the line above.
        if (clock.getAsLong() - expiryNanos >= 0) {
            listener.resumed();
        }
    }

    /**
     * Sets the warm-up back after a gap in the leadership, so that twice the gap remains of it, up to a limit. In that
     * time kubelets renew their Leases and the watches catch up. A short gap makes no fact stale, and costs little.
     */
    private long warmUpStartNanos(long gapNanos, long nowNanos) {
        long since = leadership.sinceNanos();
        if (gapNanos <= 0) {
            return since;
        }
        long creditNanos = WARM_UP_NANOS - Math.min(2 * gapNanos, CATCH_UP_NANOS);
        return nowNanos - Math.min(nowNanos - since, creditNanos);
    }

    private void follow() {
        LeaderElectionRole before = leadership.role();
        Optional<String> leader = election.leaderAddress();
        if (leader.isEmpty() && election.isBlind() && !before.hasTerm()) {
            // A follower without a leader keeps agents retrying at its own address, but this one cannot take over.
            leadership.undecided();
            return;
        }
        leadership.follows(leader);
        if (before != LeaderElectionRole.FOLLOWING) {
            listener.following();
        }
    }
}
