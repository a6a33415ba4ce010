package dev.fusebox.operator;

import dev.fusebox.operator.repair.Result;
import dev.fusebox.operator.repair.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides {@code /healthz}: whether a part of this replica has died or is stuck, which only a restart mends. Each limit
 * exceeds the time that the part needs when all its requests time out, so an outage of the API server fails no check.
 * A restart would not help then, and would drop the agents. Thread-safe.
 */
final class Liveness {
    private static final Logger LOG = LoggerFactory.getLogger(Liveness.class);

    /** The hub makes no requests. */
    private static final Duration HUB = Duration.ofSeconds(10);

    /** A round has up to five requests, of at most 10 s each. */
    private static final Duration ELECTION = Duration.ofMinutes(1);

    /** A task has fewer than twenty requests. */
    private static final Duration JOB = Duration.ofMinutes(4);

    private final List<Supplier<Optional<String>>> checks = new CopyOnWriteArrayList<>();
    private final LongSupplier clock;
    private volatile OptionalLong jobBeganNanos = OptionalLong.empty();
    private Optional<String> logged = Optional.empty();

    Liveness(LongSupplier clock) {
        this.clock = clock;
        limit(JOB, this::jobNanos, "a repair does not end");
    }

    /** Adds a check that returns what has failed. */
    void check(Supplier<Optional<String>> fault) {
        checks.add(fault);
    }

    /** Adds the hub's loop, given the time since its last iteration. */
    void checkHub(LongSupplier lagNanos) {
        limit(HUB, lagNanos, "the operator's loop has stalled");
    }

    /** Adds the election, given the time since its last round. */
    void checkElection(LongSupplier lagNanos) {
        limit(ELECTION, lagNanos, "the leader election has stalled");
    }

    /** Returns a worker whose tasks are timed. The planner proposes no further task while one has not ended. */
    Function<Task, Result> timed(Function<Task, Result> worker) {
        return job -> {
            jobBeganNanos = OptionalLong.of(clock.getAsLong());
            // The hub's loop ends a task after an exception, but not after an Error, so this is no finally block.
            try {
                Result result = worker.apply(job);
                jobBeganNanos = OptionalLong.empty();
                return result;
            } catch (RuntimeException defect) {
                jobBeganNanos = OptionalLong.empty();
                throw defect;
            }
        };
    }

    /** Returns what has failed, and logs it once. */
    synchronized Optional<String> fault() {
        Optional<String> fault =
                checks.stream().flatMap(check -> check.get().stream()).findFirst();
        if (fault.isPresent() && !fault.equals(logged)) {
            LOG.error("{}, so /healthz fails and the kubelet restarts this replica; please report this", fault.get());
        }
        logged = fault;
        return fault;
    }

    private void limit(Duration longest, LongSupplier nanos, String fault) {
        check(() -> nanos.getAsLong() >= longest.toNanos() ? Optional.of(fault) : Optional.empty());
    }

    private long jobNanos() {
        OptionalLong began = jobBeganNanos;
        return began.isPresent() ? clock.getAsLong() - began.getAsLong() : 0;
    }
}
