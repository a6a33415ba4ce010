package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Measures a group's interruptions: from the last step before a burn to the first step of a later epoch. Without steps,
 * an interruption lasts from the last sign of life, the start of a hang or else the burn, until an epoch is intact.
 *
 * <p>The result changes only together with the fuse, the pods or the step, so it causes no status write of its own. Not
 * thread-safe; time is an argument.
 */
public final class TimeLostTracker {
    /** Agents report every 10 s. Two reports that are closer may have the same step although the job went on. */
    private static final long SAME_STEP_NANOS = 9_000_000_000L;

    /** Limits what one wrong report can add to the sum. */
    private static final long MAX_HANG_MILLIS = 30 * 86_400_000L;

    private TimeLost lost;

    /** The latest epoch in which a step was reported; 0 if there is none. */
    private long stepEpoch;

    private OptionalLong step = OptionalLong.empty();
    private long stepNanos;

    /** The epoch of the latest report about work. */
    private long reportEpoch;

    /** The time of the last progress, if that report showed a pause. */
    private OptionalLong pausedNanos = OptionalLong.empty();

    public TimeLostTracker(TimeLost stored, long stepEpoch) {
        this.lost = stored;
        this.stepEpoch = stepEpoch;
    }

    /** Records a report about the current epoch. */
    void record(ProgressReport report, long nowNanos) {
        boolean hangs = report.getState() == ProgressReport.State.MEMBER_HANGS || report.getHangMilliseconds() > 0;
        if (!report.hasStep() && !hangs && report.getState() != ProgressReport.State.PROGRESSING) {
            return;
        }
        reportEpoch = report.getGroupEpoch().getEpoch();
        long hangNanos = Math.min(report.getHangMilliseconds(), MAX_HANG_MILLIS) * 1_000_000L;
        pausedNanos = hangs ? OptionalLong.of(nowNanos - hangNanos) : OptionalLong.empty();
        if (!report.hasStep()) {
            return;
        }
        if (stepEpoch != reportEpoch || !step.equals(OptionalLong.of(report.getStep()))) {
            stepped(reportEpoch, report.getStep(), nowNanos);
        } else if (nowNanos - stepNanos >= SAME_STEP_NANOS && pausedNanos.orElse(nowNanos) - stepNanos > 0) {
            pausedNanos = OptionalLong.of(stepNanos);
        }
    }

    /** Records a new step of the current epoch. */
    void stepped(long epoch, long number, long nowNanos) {
        stepEpoch = epoch;
        step = OptionalLong.of(number);
        stepNanos = nowNanos;
    }

    /** Moves the start of the epoch's interruption back to that time, because its detection is lost time too. */
    void beganBy(long epoch, Instant wall) {
        Instant since = wall.truncatedTo(ChronoUnit.MILLIS);
        lost = lost.with(lost.ongoing()
                .map(ongoing -> ongoing.epoch() == epoch && since.isBefore(ongoing.since())
                        ? new TimeLost.Interruption(since, epoch, ongoing.members(), ongoing.awaitsStep())
                        : ongoing));
    }

    public boolean isInterrupted() {
        return lost.ongoing().isPresent();
    }

    /** Begins an interruption, unless one is ongoing. */
    void burnt(long epoch, int members, long nowNanos, Instant wall) {
        if (lost.ongoing().isEmpty()) {
            long pauseNanos = reportEpoch == epoch ? nowNanos - pausedNanos.orElse(nowNanos) : 0;
            Instant since = wall.minusNanos(pauseNanos).truncatedTo(ChronoUnit.MILLIS);
            lost = lost.with(Optional.of(new TimeLost.Interruption(since, epoch, members, stepEpoch == epoch)));
        }
    }

    /**
     * Ends the ongoing interruption if it is over, and returns the time lost so far.
     *
     * @param members the group's size; 0 if it has no pods
     * @param noFailure whether an epoch burnt only because members completed their work, or the job was stopped
     */
    public TimeLost update(EpochState life, int members, LongPredicate noFailure, Instant wall) {
        lost.ongoing().ifPresent(ongoing -> {
            if (noFailure.test(ongoing.epoch())) {
                lost = lost.with(Optional.empty());
            } else if (members == 0 || hasResumed(ongoing, life)) {
                lost = lost.plus(ongoing, members, wall);
            }
        });
        return lost;
    }

    private boolean hasResumed(TimeLost.Interruption ongoing, EpochState life) {
        return life.fuse() == Fuse.INTACT && (!ongoing.awaitsStep() || stepEpoch > ongoing.epoch());
    }
}
