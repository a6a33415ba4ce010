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
import java.util.function.LongPredicate;

/**
 * Measures the time from a job's last progress to its next: as an interruption if the fuse burns in between, and
 * otherwise as a hang, if one was reported. No time counts twice. Where progress cannot be seen, an interruption lasts
 * from the first sign of the failure until an epoch is intact.
 *
 * <p>The result has no running clock, so a job that works causes no status write. Not thread-safe; time is an argument.
 */
public final class TimeLostTracker {
    /** A Job waits for up to six minutes before it replaces a failed pod. */
    private static final Duration PODS_RETURN_WITHIN = Duration.ofMinutes(10);

    /** A job that shows neither progress nor a wait for this long may work unseen, as a server without requests does. */
    private static final long UNSEEN_NANOS = Duration.ofMinutes(30).toNanos();

    private TimeLost lost;
    private EpochWork work;

    /** Whether a report about the job's work has arrived since the last evaluation. */
    private boolean reported;

    /** The evaluation that saw the latest such report, or else this leader's first. */
    private Optional<Long> heardNanos = Optional.empty();

    /** When the epoch became intact, or its job was last known not to have begun. */
    private final Since unseen = new Since();

    /** The hang with which the ongoing interruption began. It still counts if the burn turns out to be no failure. */
    private Optional<Span> burntHang = Optional.empty();

    private Instant countedUntil;

    /** Continues from a stored status. {@code stepEpoch} is its epoch if it has a step, and otherwise 0. */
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

    /** Returns the start of the ongoing interruption, if watched ranks or traffic will end it. */
    Optional<Instant> awaitsProgressSince() {
        return lost.ongoing().filter(one -> one.awaits() == End.PROGRESS).map(Interruption::since);
    }

    /** Returns whether ranks or traffic were watched, and showed no progress after that time. */
    boolean hasStoodStillSince(long nanos) {
        // A report also rounds a pause of up to two samples down to none.
        return work.lastProgressNanos()
                .filter(last -> last - nanos < 2 * EpochWork.SAMPLE_LAG_NANOS)
                .isPresent();
    }

    /** Begins an interruption, unless one is ongoing. It includes a hang that has lasted until now. */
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
                .with(Optional.of(new Interruption(since, epoch, members, ended.sign())));
    }

    /** Moves the start of the epoch's interruption back to that time, because its detection is lost time too. */
    void beganBy(long epoch, long nanos, Evaluation now) {
        Instant since = uncounted(nanos, now);
        lost.ongoing()
                .filter(ongoing -> ongoing.epoch() == epoch && since.isBefore(ongoing.since()))
                .filter(ongoing -> lost.remainder().isEmpty())
                .ifPresent(ongoing -> lost = lost.with(Optional.of(ongoing.from(since))));
    }

    /** Records that the job was suspended or another has taken its place, so that new pods continue no interruption. */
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
            Instant earliest = now.wall().minus(PODS_RETURN_WITHIN);
            Optional<Interruption> rest = lost.remainder().filter(one -> earliest.isBefore(one.since()));
            lost = lost.withRemainder(rest).with(rest);
        }
        lost.ongoing().ifPresent(ongoing -> {
            if (noFailure.test(ongoing.epoch())) {
                lost = lost.with(Optional.empty()).withRemainder(Optional.empty());
                burntHang.ifPresent(this::count);
            } else if (members == 0) {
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
        Optional<Long> resumed =
                switch (ongoing.awaits()) {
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
        // The job has progressed in between, as while there was no leader.
        lost.hangs().ongoing().filter(known -> since.isAfter(known.end())).ifPresent(this::count);
        Span hang = lost.hangs().ongoing().orElse(new Span(since, 0));
        lost = lost.with(lost.hangs().with(Optional.of(hang.until(now.wall()))));
    }

    /** A hang whose end no leader saw counts up to its last report. */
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

    /** Returns that time on the wall clock, or the end of what has been counted if that is later. */
    private Instant uncounted(long nanos, Evaluation now) {
        Instant wall = now.wall().plusNanos(nanos - now.nowNanos()).truncatedTo(ChronoUnit.MILLIS);
        return wall.isBefore(countedUntil) ? countedUntil : wall;
    }
}
