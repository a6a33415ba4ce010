package dev.fusebox.agent.check;

import dev.fusebox.agent.count.Histogram;
import dev.fusebox.agent.pod.ApplicationCheck;
import dev.fusebox.agent.pod.PodRules;
import dev.fusebox.core.time.Nanos;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Runs the application checks that this pod's groups configure, one per group. The application fails when any check
 * fails, and recovers when no check is failing. On the loop's thread.
 */
public final class ApplicationChecks {
    /** A missed attempt is repeated with this timeout, which tells a slow application from a hung one. */
    static final int PATIENT_MILLISECONDS = 20_000;

    /** A pass is stored only after this long, because an earlier one could belong to the previous container. */
    private static final int STEADY_MILLISECONDS = 5_000;

    private final Environment environment;
    private final CheckAttempt attempt;
    private final LongSupplier progress;
    private final InstantSource wall;
    private final PassFile file;
    private final TreeMap<String, RunningCheck> running = new TreeMap<>();
    private final Histogram durations =
            new Histogram(List.of(0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0));
    private long succeeded;
    private long missed;
    private boolean failureReported;

    /** When the same checks have all passed in an earlier session, until they do so in this one. */
    private Optional<Instant> earlierPass = Optional.empty();

    /** The timer and callbacks that the agent provides. */
    public interface Environment {
        /** Runs the action once after the delay. */
        void after(long nanos, Runnable action);

        /** Returns the monotonic time. */
        long nowNanos();

        void failed(String reason);

        void recovered();
    }

    /**
     * Creates an instance without checks.
     *
     * @param progress the number of progress reports from the application
     * @param wall the clock of the node, by which the kubelet also dates the start of a container
     */
    public ApplicationChecks(
            Environment environment, CheckAttempt attempt, LongSupplier progress, InstantSource wall, PassFile file) {
        this.environment = environment;
        this.attempt = attempt;
        this.progress = progress;
        this.wall = wall;
        this.file = file;
    }

    /** Starts the checks that an earlier session has stored. */
    public void restore(Collection<PodRules> stored) {
        stored.forEach(rules ->
                rules.application().ifPresent(check -> start(rules.groupEpoch().group(), check)));
        earlierPass = file.read();
    }

    /** Applies the rules of a group's newest roster. An unchanged check keeps its state and schedule. */
    public void rules(PodRules rules) {
        String group = rules.groupEpoch().group();
        RunningCheck before = running.get(group);
        Optional<ApplicationCheck> wanted = rules.application();
        if (before != null && wanted.filter(before.check::equals).isPresent()) {
            return;
        }
        running.remove(group);
        wanted.ifPresent(check -> startAnew(group, check));
        reportChange();
    }

    /** Makes checks count only from their next success, as at the first start: all, or only those of progress. */
    public void reset(boolean progressOnly) {
        List.copyOf(running.values()).stream()
                .filter(r -> !progressOnly || r.check.kind() instanceof ApplicationCheck.Progress)
                .forEach(r -> startAnew(r.group, r.check));
        reportChange();
    }

    /** Stops the check of a removed group. */
    public void removed(String group) {
        running.remove(group);
        reportChange();
    }

    /** Returns whether any check has succeeded yet. */
    public boolean armed() {
        return running.values().stream().anyMatch(r -> r.failures.armed());
    }

    /** Returns whether there are checks, and a failure of each would count. */
    public boolean allArmed() {
        return armed() && !pending();
    }

    /** Returns whether a check has yet to succeed. */
    public boolean pending() {
        return running.values().stream().anyMatch(r -> !r.failures.armed());
    }

    /** Returns why a check that has yet to succeed has last failed. */
    public Optional<CheckAttempt.Result> pendingMiss() {
        return running.values().stream()
                .filter(r -> !r.failures.armed())
                .flatMap(r -> r.latest.stream())
                .findFirst();
    }

    /** Returns whether the application misses a check only because it answers too late. */
    public boolean answersLate() {
        return running.values().stream().anyMatch(r -> r.answersLate);
    }

    /** Returns when the check that fails has last passed, or when those that are pending did in an earlier session. */
    public Optional<Instant> lastPass() {
        return failing().map(r -> r.lastPass).or(() -> earlierPass.filter(_ -> pending()));
    }

    public long succeeded() {
        return succeeded;
    }

    public long missed() {
        return missed;
    }

    /** Returns how long the counted attempts took. One that timed out took its timeout. */
    public Histogram durations() {
        return durations;
    }

    private void startAnew(String group, ApplicationCheck check) {
        earlierPass = Optional.empty();
        file.write(earlierPass);
        start(group, check);
    }

    private void start(String group, ApplicationCheck check) {
        RunningCheck next = new RunningCheck(group, check);
        running.put(group, next);
        next.scheduleNext();
    }

    private Optional<RunningCheck> failing() {
        return running.values().stream().filter(r -> r.failures.failed()).findFirst();
    }

    private void reportChange() {
        Optional<RunningCheck> failing = failing();
        if (failing.isPresent() && !failureReported) {
            failureReported = true;
            environment.failed(failing.get().reason());
        } else if (failing.isEmpty() && failureReported) {
            failureReported = false;
            environment.recovered();
        }
    }

    /** One group's check. Runs until the group changes or removes it. */
    private final class RunningCheck {
        private final String group;
        private final ApplicationCheck check;
        private final FailureCount failures;
        private long progressBefore;
        private long passedMilliseconds;
        private Instant lastPass = Instant.EPOCH;
        private Optional<CheckAttempt.Result> latest = Optional.empty();
        private boolean missing;
        private boolean repeating;
        private boolean answersLate;

        RunningCheck(String group, ApplicationCheck check) {
            this.group = group;
            this.check = check;
            this.failures = new FailureCount(check.failureThreshold());
            this.progressBefore = progress.getAsLong();
        }

        /** Schedules the next attempt one period after the previous one ended, so that attempts never overlap. */
        void scheduleNext() {
            environment.after(Nanos.ofMillis(check.periodMilliseconds()), this::begin);
        }

        private void begin() {
            if (running.get(group) != this) {
                return;
            }
            if (check.kind() instanceof ApplicationCheck.Progress) {
                long now = progress.getAsLong();
                onResult(now > progressBefore);
                progressBefore = now;
            } else {
                long begunNanos = environment.nowNanos();
                attempt.start(check.kind(), check.timeoutMilliseconds(), result -> {
                    latest = Optional.of(result);
                    if (result == CheckAttempt.Result.PASSED || failures.armed()) {
                        durations.add(environment.nowNanos() - begunNanos);
                    }
                    onResult(result == CheckAttempt.Result.PASSED);
                });
            }
        }

        private void onResult(boolean healthy) {
            if (running.get(group) != this) {
                return;
            }
            if (healthy) {
                succeeded++;
                lastPass = wall.instant();
            } else if (failures.armed()) {
                missed++;
            }
            if (failures.record(healthy) != FailureCount.Change.NONE) {
                reportChange();
            }
            missing = !healthy;
            storeSteadyPass(healthy);
            answersLate &= missing;
            if (missing && !repeating && !(check.kind() instanceof ApplicationCheck.Progress)) {
                repeatPatiently();
            }
            scheduleNext();
        }

        /** Writes once in each row of passes, so that a slow disk does not hold up the loop again and again. */
        private void storeSteadyPass(boolean healthy) {
            boolean wasSteady = passedMilliseconds > STEADY_MILLISECONDS;
            passedMilliseconds = healthy ? passedMilliseconds + check.periodMilliseconds() : 0;
            if (!wasSteady && passedMilliseconds > STEADY_MILLISECONDS && allArmed()) {
                file.write(Optional.of(lastPass));
            }
        }

        /** Runs beside the regular attempts, so that a long wait does not delay the news of a recovery. */
        private void repeatPatiently() {
            repeating = true;
            attempt.start(check.kind(), Math.max(PATIENT_MILLISECONDS, check.timeoutMilliseconds()), result -> {
                repeating = false;
                answersLate = result == CheckAttempt.Result.PASSED && missing;
            });
        }

        String reason() {
            String what = switch (check.kind()) {
                case ApplicationCheck.HttpGet get -> "GET " + get.path() + " on port " + get.port();
                case ApplicationCheck.TcpPort tcp ->
                    (tcp.expect().isEmpty() ? "connecting to port " : "the answer on port ") + tcp.port();
                case ApplicationCheck.GrpcPort grpc -> "gRPC health on port " + grpc.port();
                case ApplicationCheck.Progress _ -> "progress";
            };
            return what.substring(0, Math.min(200, what.length())) + " missed " + check.failureThreshold() + " times";
        }
    }
}
