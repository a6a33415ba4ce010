package dev.fusebox.operator.workload.sync;

import dev.fusebox.operator.status.GroupEvent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * When to look at one workload or group: after each change, and then ever more seldom, because workloads and Services
 * are not watched. Also decides when its problem is reported. Not thread-safe; time is an argument.
 */
final class Attempts {
    private static final long FIRST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);
    private static final long LAST_RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final long FIRST_CHECK_NANOS = TimeUnit.SECONDS.toNanos(20);
    private static final long LAST_CHECK_NANOS = TimeUnit.MINUTES.toNanos(5);

    /** Kubernetes keeps an event for an hour by default. */
    private static final long REPEAT_NANOS = TimeUnit.MINUTES.toNanos(30);

    private final long firstDueNanos;
    private Object input = "";
    private long dueNanos;
    private long pauseNanos;
    private Optional<GroupEvent> problem = Optional.empty();
    private long reportNanos;
    private final Map<GroupEvent, Long> warnedNanos = new HashMap<>();

    /** Creates the schedule. No change brings an attempt before {@code firstDueNanos}. */
    Attempts(long firstDueNanos) {
        this.firstDueNanos = firstDueNanos;
        this.dueNanos = firstDueNanos;
    }

    /** Returns whether an attempt is due, given all cached facts on which its result depends. */
    boolean isDue(Object currentInput, long nowNanos) {
        if (!currentInput.equals(input)) {
            input = currentInput;
            dueNanos = firstDueNanos;
            pauseNanos = 0;
        }
        return nowNanos - dueNanos >= 0;
    }

    /** Returns whether no attempt has been made since the facts last changed. */
    boolean followsChange() {
        return pauseNanos == 0;
    }

    long firstDueNanos() {
        return firstDueNanos;
    }

    long nanosSinceFirstDue(long nowNanos) {
        return nowNanos - firstDueNanos;
    }

    /** Returns those of the workload's current warnings that are new, or due again. */
    List<GroupEvent> dueWarnings(List<GroupEvent> current, long nowNanos) {
        warnedNanos.keySet().retainAll(current);
        warnedNanos.values().removeIf(atNanos -> nowNanos - atNanos >= REPEAT_NANOS);
        List<GroupEvent> due =
                current.stream().filter(each -> !warnedNanos.containsKey(each)).toList();
        due.forEach(each -> warnedNanos.put(each, nowNanos));
        return due;
    }

    /**
     * Records an attempt, and returns the problem to report. A problem that only one attempt sees is a passing state.
     *
     * @param jitter from 0 to 1
     */
    Optional<GroupEvent> record(Outcome outcome, long nowNanos, double jitter) {
        pauseNanos = outcome.settled()
                ? Math.clamp(2 * pauseNanos, FIRST_CHECK_NANOS, LAST_CHECK_NANOS)
                : Math.clamp(2 * pauseNanos, FIRST_RETRY_NANOS, LAST_RETRY_NANOS);
        dueNanos = nowNanos + pauseNanos - (long) (jitter * (double) pauseNanos / 4);
        if (!outcome.problem().equals(problem)) {
            problem = outcome.problem();
            reportNanos = nowNanos + FIRST_RETRY_NANOS / 2;
        }
        if (nowNanos - reportNanos < 0) {
            return Optional.empty();
        }
        reportNanos = nowNanos + REPEAT_NANOS;
        return problem;
    }
}
