package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.incident.Hangs.Span;
import dev.fusebox.operator.health.incident.TimeLost.End;
import dev.fusebox.operator.health.incident.TimeLost.Interruption;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.Since;
import dev.fusebox.proto.v1.ProgressReport;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/**
 * Measures how much time failures and hangs cost one group's job, for {@code status.timeLost}.
 *
 * <p>It measures each gap from the job's last progress to its next. If the epoch burns in that gap, the gap is an
 * interruption. Otherwise it is a hang, provided that the agents have reported one. Progress is seen in the training
 * steps that the program reports, in its PyTorch processes (ranks) if Fusebox watches them, or in its network traffic.
 * No time counts twice. When the job's progress cannot be seen, an interruption lasts from the first sign of the
 * failure until a later epoch is intact.
 *
 * <p>The result has start times instead of growing durations, so a job that works causes no status write. Not
 * thread-safe; time is an argument.
 */
public final class TimeLostTracker {
    /**
     * When a group loses all its pods during an interruption, new pods continue it if they come within this time. A Job
     * waits for up to six minutes before it replaces a failed pod.
     */
    private static final Duration PODS_RETURN_WITHIN = Duration.ofMinutes(10);

    /**
     * When a restarted job shows no progress for this long, and no sign of being stuck either, it may be working
     * unseen, as a server without requests does. Its interruption then ends, and this waiting time is not counted.
     */
    private static final long UNSEEN_NANOS = Duration.ofMinutes(30).toNanos();

    /** Agents report a pause of up to two of their samples, which are a second apart, as no pause at all. */
    private static final long UNREPORTED_PAUSE_NANOS = 2_000_000_000L;

    private TimeLost lost;
    private EpochWork work;

    /** Whether a report about the job's work has arrived since the last evaluation. */
    private boolean reported;

    /** The time of the evaluation that saw the latest report about the job's work, or else of this leader's first. */
    private Optional<Long> heardNanos = Optional.empty();

    /**
     * The timer for {@link #UNSEEN_NANOS}. It starts when the epoch becomes intact, and starts again at each report
     * which rules out unseen work: the ranks are watched, so that work would show, or the job hangs or shows no sign of
     * life.
     */
    private final Since unseen = new Since();

    /**
     * The hang with which the ongoing interruption began. If the epoch turns out to have ended without a failure, as
     * when the job was stopped, the interruption is dropped, and this is counted as a hang after all.
     */
    private Optional<Span> burntHang = Optional.empty();

    /** The end of the last time that was added to a sum. No later interruption or hang may begin before it. */
    private Instant countedUntil;

    /**
     * Continues from the stored status, which an earlier leader may have written.
     *
     * @param stepEpoch the epoch in which that status shows a training step; 0 for none. If that epoch burns, its
     *     interruption lasts until the job's next step, even if this leader has seen no step itself
     */
    public TimeLostTracker(TimeLost stored, long stepEpoch) {
        lost = stored;
        work = new EpochWork(stepEpoch, stepEpoch > 0);
        countedUntil =
                stored.hangs().recent().stream().findFirst().map(Span::end).orElse(Instant.MIN);
    }

    /** Returns what is known of the work in the current epoch. */
    EpochWork work(long epoch) {
        if (work.epoch != epoch) {
            work = new EpochWork(epoch, false);
        }
        return work;
    }

    /** Records a report about the current epoch. */
    void record(ProgressReport report, long nowNanos) {
        reported |= work(report.getGroupEpoch().getEpoch()).record(report, nowNanos);
        if (report.getRanksWatched()
                || report.getLifelessStartMilliseconds() > 0
                || ProgressTracker.showsHang(report)) {
            unseen.restart(nowNanos);
        }
    }

    public boolean isInterrupted() {
        return lost.ongoing().isPresent();
    }

    /** Returns how long the latest interruption has lasted; empty until one has ended. */
    public OptionalLong lastSeconds() {
        return lost.interruptions() > 0 ? OptionalLong.of(lost.lastSeconds()) : OptionalLong.empty();
    }

    /** Returns the start of the ongoing interruption, if watched ranks or traffic will end it. */
    Optional<Instant> awaitsProgressSince() {
        return lost.ongoing().filter(one -> one.awaits() == End.PROGRESS).map(Interruption::since);
    }

    /**
     * Returns whether the job's ranks or traffic are watched, and have shown no progress after the given time. Progress
     * that is reported for the first seconds after that time does not count, because the reported times are that
     * inexact.
     */
    boolean hasMadeNoProgressSince(long nanos) {
        return work.lastProgressNanos()
                .filter(last -> last - nanos < EpochWork.SAMPLE_LAG_NANOS + UNREPORTED_PAUSE_NANOS)
                .isPresent();
    }

    /**
     * Begins an interruption because the epoch has burnt, unless one is ongoing. When the job had already paused or
     * hung, the interruption begins at its last progress, and that time is not also counted as a hang.
     */
    void burnt(long epoch, int members, Evaluation now) {
        if (isInterrupted()) {
            return;
        }
        EpochWork ended = work(epoch);
        followHang(now);
        if (lost.hangs().ongoing().filter(hang -> !isCurrent(hang, now)).isPresent()) {
            endHang(now);
        }
        burntHang = lost.hangs().ongoing().map(hang -> hang.until(now.wall()));
        Instant paused = uncounted(ended.pausedNanos(now.nowNanos()).orElse(now.nowNanos()), now);
        Instant since = burntHang.map(Span::since).filter(paused::isAfter).orElse(paused);
        lost = lost.with(lost.hangs().with(Optional.empty()))
                .withRemainder(Optional.empty())
                .with(Optional.of(new Interruption(since, epoch, members, ended.resumptionSign())));
    }

    /**
     * Moves the start of the epoch's interruption back to an earlier sign of the failure, because the time that it took
     * to detect the failure is lost too. When the interruption has gone on after the group had no pods, its start
     * stays, because its earlier part is already counted.
     */
    void beganBy(long epoch, long nanos, Evaluation now) {
        Instant since = uncounted(nanos, now);
        lost.ongoing()
                .filter(ongoing -> ongoing.epoch() == epoch && since.isBefore(ongoing.since()))
                .filter(ongoing -> lost.remainder().isEmpty())
                .ifPresent(ongoing -> lost = lost.with(Optional.of(ongoing.from(since))));
    }

    /**
     * Records that the job was suspended or replaced by another, so that later pods do not continue its interruption.
     * When pods already continue it, the stored remainder stays, because it keeps the interruption from being counted
     * as a second one.
     */
    void runEnded() {
        if (!isInterrupted()) {
            lost = lost.withRemainder(Optional.empty());
        }
    }

    /**
     * Ends the interruption or hang that is over, and returns the time lost so far.
     *
     * @param members the group's size; 0 if it has no pods
     * @param noFailure whether an epoch burnt only because members completed their work, or the job was stopped
     */
    public TimeLost update(EpochState life, int members, LongPredicate noFailure, Evaluation now) {
        boolean intact = life.fuse() == Fuse.INTACT;
        unseen.update(intact, now.nowNanos());
        if (!isInterrupted() && !now.pods().isIdle()) {
            // When pods have returned soon after the last one had gone, their job's interruption goes on.
            Instant earliest = now.wall().minus(PODS_RETURN_WITHIN);
            Optional<Interruption> rest = lost.remainder().filter(one -> earliest.isBefore(one.since()));
            lost = lost.withRemainder(rest).with(rest);
        }
        lost.ongoing().ifPresent(ongoing -> {
            if (noFailure.test(ongoing.epoch())) {
                lost = lost.with(Optional.empty()).withRemainder(Optional.empty());
                burntHang.ifPresent(this::count);
            } else if (members == 0) {
                // The job may never get new pods, so the time up to now is counted, and a remainder is stored from
                // which the interruption goes on if pods do return.
                end(ongoing, 0, now.nowNanos(), now);
                lost = lost.withRemainder(Optional.of(ongoing.from(countedUntil)));
            } else if (intact) {
                endIfResumed(ongoing, work(life.epoch()), members, now);
            }
        });
        if (intact && members > 0 && !isInterrupted()) {
            followHang(now);
        } else {
            endHang(now);
        }
        return lost;
    }

    private void endIfResumed(Interruption ongoing, EpochWork next, int members, Evaluation now) {
        Optional<Long> resumed = switch (ongoing.awaits()) {
            case STEP -> next.firstStepNanos();
            case PROGRESS -> next.firstProgressNanos();
            case INTACT_EPOCH -> Optional.of(now.nowNanos());
        };
        if (resumed.isPresent()) {
            end(ongoing, members, resumed.get(), now);
        } else if (ongoing.awaits() == End.PROGRESS) {
            unseen.startNanos()
                    .filter(since -> now.nowNanos() - since >= UNSEEN_NANOS)
                    .ifPresent(since -> end(ongoing.unmeasured(), members, since, now));
        }
    }

    private void end(Interruption ongoing, int members, long atNanos, Evaluation now) {
        countedUntil = uncounted(atNanos, now);
        lost = lost.plus(ongoing, members, countedUntil);
        burntHang = Optional.empty();
    }

    /**
     * Begins, extends or ends the ongoing hang according to the latest report. When the reports have stopped, the hang
     * is counted up to the last one.
     */
    private void followHang(Evaluation now) {
        if (reported || heardNanos.isEmpty()) {
            heardNanos = Optional.of(now.nowNanos());
        }
        if (reported) {
            work.hangNanos().ifPresentOrElse(since -> extendHang(uncounted(since, now), now), () -> endHang(now));
        } else if (now.nowNanos() - heardNanos.orElseThrow() >= ProgressTracker.EXPIRY_NANOS) {
            lost.hangs().ongoing().ifPresent(this::count);
        }
        reported = false;
    }

    private void extendHang(Instant since, Evaluation now) {
        // When the reported hang began after the end of the known one, the job has made progress in between, as while
        // there was no leader. The two are then counted separately.
        lost.hangs().ongoing().filter(known -> since.isAfter(known.end())).ifPresent(this::count);
        Span hang = lost.hangs().ongoing().orElse(new Span(since, 0));
        lost = lost.with(lost.hangs().with(Optional.of(hang.until(now.wall()))));
    }

    /**
     * Counts the ongoing hang up to now. When its last report has expired, no leader saw its end, so it counts only up
     * to that report.
     */
    private void endHang(Evaluation now) {
        lost.hangs().ongoing().ifPresent(hang -> count(isCurrent(hang, now) ? hang.until(now.wall()) : hang));
    }

    private static boolean isCurrent(Span hang, Evaluation now) {
        return hang.end().plusNanos(ProgressTracker.EXPIRY_NANOS).isAfter(now.wall());
    }

    private void count(Span hang) {
        lost = lost.with(lost.hangs().plus(hang));
        countedUntil = hang.end();
    }

    /** Converts a monotonic time to the wall clock, but to no earlier than {@link #countedUntil}. */
    private Instant uncounted(long nanos, Evaluation now) {
        Instant wall = now.wall().plusNanos(nanos - now.nowNanos()).truncatedTo(ChronoUnit.MILLIS);
        return wall.isBefore(countedUntil) ? countedUntil : wall;
    }
}
