package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.operator.health.input.ReportedValues;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Optional;

/** When the job of one epoch began to work and when it stopped, by the agents' reports. Not thread-safe. */
final class EpochWork {
    /** Agents report every 10 s. Two reports that are closer may have the same step although the job went on. */
    private static final long SAME_STEP_NANOS = 9_000_000_000L;

    /** Limits what one wrong report can add to the sum. */
    private static final long MAX_HANG_MILLIS = 30 * 86_400_000L;

    /** The agents sample once a second, and then tell their coordinator. */
    static final long SAMPLE_LAG_NANOS = 2_000_000_000L;

    final long epoch;
    private boolean hasSteps;
    private Optional<Long> step = Optional.empty();
    private long stepNanos;
    private Optional<Long> firstStepNanos = Optional.empty();
    private Optional<Long> firstProgressNanos = Optional.empty();

    private ProgressReport latest = ProgressReport.getDefaultInstance();
    private long latestNanos;

    EpochWork(long epoch, boolean hasSteps) {
        this.epoch = epoch;
        this.hasSteps = hasSteps;
    }

    /** Returns whether the report says anything about the job's work. */
    boolean record(ProgressReport report, long nowNanos) {
        boolean progresses = report.getState() == ProgressReport.State.PROGRESSING;
        if (report.hasSinceFirstProgressMilliseconds()) {
            long ageMillis = report.getSinceFirstProgressMilliseconds();
            firstProgressNanos = firstProgressNanos.or(() -> ReportedValues.before(nowNanos, ageMillis));
        } else if (progresses && !report.getRanksWatched()) {
            // Agents up to 0.3.0 do not say when the work began.
            firstProgressNanos = firstProgressNanos.or(() -> Optional.of(nowNanos));
        }
        boolean works = progresses || report.getState() == ProgressReport.State.LEARNING || report.hasStep();
        // A hang loses its evidence when its ranks time out, but only progress ends it.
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

    void stepped(long atNanos) {
        hasSteps = true;
        firstStepNanos = firstStepNanos.filter(known -> known - atNanos < 0).or(() -> Optional.of(atNanos));
    }

    /** Returns what will show that the job works again, if this epoch burns. */
    TimeLost.End sign() {
        if (hasSteps) {
            return TimeLost.End.STEP;
        }
        return isProgressVisible() ? TimeLost.End.PROGRESS : TimeLost.End.INTACT_EPOCH;
    }

    /** Traffic that has been silent for most of the epoch may have been a download before training over InfiniBand. */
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

    /** Returns the last progress before the hang that the latest report shows. */
    Optional<Long> hangNanos() {
        // The duration stands still in a report that outlasts its evidence.
        long millis = Math.max(latest.getHangMilliseconds(), latest.getIdleMilliseconds());
        return ReportedValues.before(latestNanos, Math.min(millis, MAX_HANG_MILLIS))
                .filter(unused -> ProgressTracker.showsHang(latest));
    }

    /** Returns the last progress, if the job stands still. */
    Optional<Long> pausedNanos(long nowNanos) {
        if (latest.hasStep() && latestNanos - stepNanos >= SAME_STEP_NANOS) {
            return hangNanos().filter(hang -> hang - stepNanos < 0).or(() -> Optional.of(stepNanos));
        }
        // The end of an ordinary pause is not reported at once. One that was shorter than its report is old is over.
        return hangNanos().or(() -> lastProgressNanos().filter(last -> latestNanos - last > nowNanos - latestNanos));
    }

    /** Returns the last reported progress of a job without steps. */
    Optional<Long> lastProgressNanos() {
        return ReportedValues.before(latestNanos, latest.getIdleMilliseconds())
                .filter(unused -> sign() == TimeLost.End.PROGRESS);
    }
}
