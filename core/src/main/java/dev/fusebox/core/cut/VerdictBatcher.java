package dev.fusebox.core.cut;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.time.Nanos;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Batches verdicts, so that members that fail at the same time are reported as one set. A verdict burns the fuse at
 * once; only the report waits, until no further verdict has arrived for a while. (After the multi-node cut detection of
 * Rapid: Suresh et al., Stable and Consistent Membership at Scale with Rapid, ATC 2018, section 4.2.) Not thread-safe.
 */
public final class VerdictBatcher {
    /** A batch is complete after this long without a new verdict. */
    static final long QUIET_NANOS = Nanos.ofMillis(500);

    /** Maximum delay of a report, counted from the first verdict of the batch. */
    static final long LONGEST_NANOS = Nanos.ofMillis(1_500);

    private SortedSet<MemberId> waiting = new TreeSet<>();
    private long quietAtNanos = Nanos.NEVER;
    private long latestNanos = Nanos.NEVER;

    /** Adds a member that was declared failed to the current batch. */
    public void add(MemberId member, long nowNanos) {
        waiting.add(member);
        latestNanos = Math.min(latestNanos, nowNanos + LONGEST_NANOS);
        quietAtNanos = Math.min(latestNanos, nowNanos + QUIET_NANOS);
    }

    /** Returns the sorted batch once it is complete. Each verdict is in exactly one batch. */
    public Optional<SortedSet<MemberId>> poll(long nowNanos) {
        if (nowNanos < quietAtNanos) {
            return Optional.empty();
        }
        SortedSet<MemberId> reported = Collections.unmodifiableSortedSet(waiting);
        waiting = new TreeSet<>();
        quietAtNanos = Nanos.NEVER;
        latestNanos = Nanos.NEVER;
        return Optional.of(reported);
    }

    /** Returns the time at which {@link #poll} returns the current batch. */
    public long nextDeadlineNanos() {
        return quietAtNanos;
    }
}
