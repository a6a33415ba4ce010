package dev.fusebox.operator.health.job.recovery;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the replacement of a pod that a failure of the job's program has called for, while the job's restart waits
 * for it. The replacement is one of two remedies ({@linkplain Rung rungs}): a new pod, or a new pod on another node.
 * When it is refused or takes too long, its rung is skipped, so that the {@link RecoveryTable} finds a milder remedy
 * instead of keeping the job down.
 *
 * @param order the replacement that the table's last decision has ordered, if any
 * @param waited runs while any replacement is due for this failure
 * @param skipped the rungs that are not tried again for this failure
 */
record PendingReplacement(Optional<Replacement> order, Stopwatch waited, Set<Rung> skipped) {
    static final PendingReplacement NONE = new PendingReplacement(Optional.empty(), Stopwatch.STOPPED, Set.of());

    /**
     * The job waits this long for a taint and an eviction, which covers the first minute of a new leader of the
     * operator, in which it makes no repair.
     */
    private static final long PATIENCE_SECONDS = 90;

    /** Advances the wait, and skips the order's rung if the order was refused or has taken too long. */
    PendingReplacement follow(Observation seen) {
        Stopwatch watch = waited.runningIf(order.isPresent(), seen.nowNanos());
        Stream<Rung> failed = order
                .filter(due -> seen.repairs().refused().equals(Optional.of(due.removal()))
                        || watch.hasReached(PATIENCE_SECONDS, seen.nowNanos()))
                .map(Replacement::rung)
                .stream();
        return new PendingReplacement(
                order, watch, Stream.concat(skipped.stream(), failed).collect(Collectors.toSet()));
    }

    /** Returns the order's rung once it has taken effect. */
    Optional<Rung> carriedOut(Observation seen) {
        return order.filter(due -> due.rung().hasTakenEffect(due.pod(), seen)).map(Replacement::rung);
    }

    PendingReplacement with(Optional<Replacement> newest) {
        return new PendingReplacement(newest, waited, skipped);
    }

    /** Returns what the job's restart waits for, as a clause for the status. */
    Optional<String> awaited() {
        return order.map(
                due -> due.removal().ground().isForPace() ? "a pod to leave its degraded node" : due.rung().awaited);
    }
}
