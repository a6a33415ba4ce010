package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Optional;

/**
 * Works out from the agents' reports when a job began to work in one epoch, and when it last made progress.
 * {@link TimeLostTracker} measures the time lost to a failure from the last progress of one epoch to the first progress
 * of a later one.
 *
 * <p>Progress shows in one of three ways: the program reports its training steps, Fusebox watches the collective
 * operations of its PyTorch processes (ranks), or the agents see network traffic between its pods. Times are on the
 * operator's monotonic clock. Not thread-safe.
 */
final class EpochWork {
    /**
     * A step that has not changed for this long shows a pause. Agents report every 10 s, and two reports that are
     * closer together may have the same step although the job is working.
     */
    private static final long SAME_STEP_NANOS = 9_000_000_000L;

    /** A reported hang counts for at most this long. It limits what one wrong report can add to the time lost. */
    private static final long MAX_HANG_MILLIS = 30 * 86_400_000L;

    /**
     * How inexact a reported time of progress can be. Each agent samples its pod once a second, and then tells the
     * agent that writes the report.
     */
    static final long SAMPLE_LAG_NANOS = 2_000_000_000L;

    final long epoch;
    private boolean hasSteps;
    private Optional<Long> step = Optional.empty();
    /** When the current value of {@link #step} was first reported. */
    private long stepNanos;

    private Optional<Long> firstStepNanos = Optional.empty();
    private Optional<Long> firstProgressNanos = Optional.empty();

    /** The latest report that said something about the job's work, which arrived at {@link #latestNanos}. */
    private ProgressReport latest = ProgressReport.getDefaultInstance();

    private long latestNanos;

    EpochWork(long epoch, boolean hasSteps) {
        this.epoch = epoch;
        this.hasSteps = hasSteps;
    }

    /** Records the report if it says anything about the job's work, and returns whether it does. */
    boolean record(ProgressReport report, long nowNanos) {
        if (report.hasSinceFirstProgressMilliseconds()) {
            long ageMillis = report.getSinceFirstProgressMilliseconds();
            firstProgressNanos = firstProgressNanos.or(() -> ReportedValues.before(nowNanos, ageMillis));
        }
        boolean works = report.getState() == ProgressReport.State.PROGRESSING
                || report.getState() == ProgressReport.State.LEARNING
                || report.hasStep();
        // When the waiting ranks of a hung job time out, the reports stop showing a hang, although the job has not
        // moved. So a report that shows no progress since the hang began is ignored, and the hang goes on.
        boolean sameHang = report.getIdleMilliseconds() > 0
                && ReportedValues.before(nowNanos, report.getIdleMilliseconds())
                        .flatMap(last -> hangNanos().filter(hang -> last - hang < SAMPLE_LAG_NANOS))
                        .isPresent();
        if (!ProgressTracker.showsHang(report) && (sameHang || !(works || report.hasIdleMilliseconds()))) {
            return false;
        }
        latest = report;
        latestNanos = nowNanos;
        if (report.hasStep() && !step.equals(Optional.of(report.getStep()))) {
            step = Optional.of(report.getStep());
            stepNanos = nowNanos;
            stepped(nowNanos);
        }
        return true;
    }

    /** Records that a training step was made at the given time. */
    void stepped(long atNanos) {
        hasSteps = true;
        firstStepNanos = firstStepNanos.filter(known -> known - atNanos < 0).or(() -> Optional.of(atNanos));
    }

    /** Returns the sign that will show that the job works again, should this epoch fail. */
    TimeLost.End resumptionSign() {
        if (hasSteps) {
            return TimeLost.End.STEP;
        }
        return isProgressVisible() ? TimeLost.End.PROGRESS : TimeLost.End.INTACT_EPOCH;
    }

    /**
     * Returns whether ranks or traffic show this job's progress. When there is only traffic, and it has been silent for
     * most of the time since it began, it does not count: it may have been a download before training over InfiniBand,
     * which the agents do not see.
     */
    private boolean isProgressVisible() {
        return latest.hasSinceFirstProgressMilliseconds()
                && (latest.getRanksWatched()
                        || ProgressTracker.showsHang(latest)
                        || latest.getIdleMilliseconds() <= latest.getSinceFirstProgressMilliseconds() / 2);
    }

    Optional<Long> firstStepNanos() {
        return firstStepNanos;
    }

    Optional<Long> firstProgressNanos() {
        return firstProgressNanos.or(() -> firstStepNanos);
    }

    /** If the latest report shows a hang, returns when the job last made progress before it. */
    Optional<Long> hangNanos() {
        // When the agents no longer see the signs of a hang but still report it, the reported duration stops growing.
        // So the longer of that duration and the time since the last progress (the idle time) counts.
        long millis = Math.max(latest.getHangMilliseconds(), latest.getIdleMilliseconds());
        return ReportedValues.before(latestNanos, Math.min(millis, MAX_HANG_MILLIS))
                .filter(_ -> ProgressTracker.showsHang(latest));
    }

    /** If the job seems to be making no progress now, returns when it last made any. */
    Optional<Long> pausedNanos(long nowNanos) {
        // When the step has stopped changing, the pause began when that step was first reported, or at the start of a
        // reported hang if that is earlier.
        if (latest.hasStep() && latestNanos - stepNanos >= SAME_STEP_NANOS) {
            return hangNanos().filter(hang -> hang - stepNanos < 0).or(() -> Optional.of(stepNanos));
        }
        // A pause that is no hang may have ended since the last report, because agents do not report that at once. So a
        // pause that had lasted for N seconds at the report is taken to go on for at most N more.
        return hangNanos().or(() -> lastProgressNanos().filter(last -> latestNanos - last > nowNanos - latestNanos));
    }

    /**
     * Returns when ranks or traffic last showed progress. It is empty if the job reports steps, which then measure its
     * progress instead, or if neither ranks nor traffic show this job's progress.
     */
    Optional<Long> lastProgressNanos() {
        return ReportedValues.before(latestNanos, latest.getIdleMilliseconds())
                .filter(_ -> resumptionSign() == TimeLost.End.PROGRESS);
    }
}
