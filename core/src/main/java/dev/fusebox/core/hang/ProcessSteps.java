package dev.fusebox.core.hang;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Optional;

/**
 * Keeps a step for each process of a member. The lowest counts, so that a hung process is not hidden by its
 * neighbours. A process that ends unannounced is forgotten once the others have gone on without it. Not thread-safe.
 */
public final class ProcessSteps {
    private static final int MAX_PROCESSES = 256;
    /** Neighbours of a hung process run ahead by a few steps or for a moment, but not by both of these. */
    private static final int GONE_STEPS = 4;

    private static final long GONE_NANOS = 5_000_000_000L;

    /** In the order of their last new step. */
    private final LinkedHashMap<String, Counter> counters = new LinkedHashMap<>();

    private long lastNumber = -1;
    private long changes;
    private long changedNanos;
    private boolean reported;

    private record Counter(Sample.Step step, boolean hasChanged) {}

    /** Records a step. Processes that do not identify themselves share the empty name. */
    public void record(String process, long number, long nowNanos) {
        reported = true;
        Counter before = counters.get(process);
        if (before != null && before.step().number() == number) {
            return;
        }
        if (before != null || number != lastNumber) {
            changes++;
            changedNanos = nowNanos;
        }
        lastNumber = number;
        long beforeReset = 0;
        if (before != null) {
            beforeReset = number < before.step().number()
                    ? before.step().number()
                    : before.step().beforeReset();
        }
        counters.putLast(process, new Counter(new Sample.Step(number, nowNanos, changes, beforeReset), before != null));
        while (counters.size() > MAX_PROCESSES
                || isGone(counters.firstEntry().getValue().step())) {
            counters.pollFirstEntry();
        }
    }

    /** Forgets a process that has ended. */
    public void forget(String process) {
        counters.remove(process);
    }

    /** Forgets all processes, because the application starts again. */
    public void clear() {
        counters.clear();
        lastNumber = -1;
    }

    /** Returns the member's step, if a process has reported since the previous call. */
    public Optional<Sample.Step> take() {
        if (!reported || counters.isEmpty()) {
            return Optional.empty();
        }
        reported = false;
        return current();
    }

    /** Returns the member's step, if it has a process that has reported one. */
    public Optional<Sample.Step> current() {
        if (counters.isEmpty()) {
            return Optional.empty();
        }
        // A script may start a new process for each report.
        Sample.Step lowest = counters.values().stream()
                .filter(Counter::hasChanged)
                .map(Counter::step)
                .min(Comparator.comparingLong(Sample.Step::number))
                .orElse(counters.lastEntry().getValue().step());
        return Optional.of(new Sample.Step(lowest.number(), changedNanos, changes, lowest.beforeReset()));
    }

    private boolean isGone(Sample.Step last) {
        return changes - last.changes() > (long) GONE_STEPS * counters.size()
                && changedNanos - last.atNanos() > GONE_NANOS;
    }
}
