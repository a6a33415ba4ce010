package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Remembers how long a job may pause before it counts as hung, so that this knowledge outlives the job's pods.
 *
 * <p>When no process of a job shows a sign of life for a certain time, the agents end its epoch, and the job restarts.
 * Two things raise that limit. A pause that has ended by itself raises it for good, and the agents report that floor. A
 * restart raises it for a time, as a {@link LimitTrial}. This class puts both into each epoch's settings, from which a
 * new leader of the operator reads them back. Not thread-safe.
 */
public final class LearntLimits {
    /** The highest limit. Agents refuse an epoch's settings if they exceed it. */
    static final int MAX_SECONDS = 86_400;

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;

    private int floorSeconds;
    private LimitTrial trial = LimitTrial.NONE;
    private Optional<WorkloadRun> run = Optional.empty();

    /** The last epoch that this leader has begun. The trial already reflects the ends of all earlier ones. */
    private long begunEpoch;

    // The current epoch.
    private OptionalLong workBeganMillis = OptionalLong.empty();
    private Optional<LimitTrial.Work> work = Optional.empty();
    private Optional<Cause> lifelessBurn = Optional.empty();

    public LearntLimits(CurrentEpoch epoch, IncidentTracker incidents) {
        this.epoch = epoch;
        this.incidents = incidents;
    }

    /** Notes the floor, and how far the epoch has got. A pause is no work, so a trial cannot run out in one. */
    public void progressReported(ProgressReport report, long nowNanos) {
        raiseTo(report.getLearntLifelessSeconds());
        if (!report.hasSinceFirstProgressMilliseconds()) {
            return;
        }
        // An agent that has restarted reports a later beginning, so the earliest one counts.
        long nowMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos);
        long beganMillis =
                Math.min(workBeganMillis.orElse(nowMillis), nowMillis - report.getSinceFirstProgressMilliseconds());
        workBeganMillis = OptionalLong.of(beganMillis);
        work = Optional.of(new LimitTrial.Work(
                TimeUnit.MILLISECONDS.toSeconds(Math.max(0, nowMillis - report.getIdleMilliseconds() - beganMillis)),
                report.hasStep() ? OptionalLong.of(report.getStep()) : OptionalLong.empty()));
    }

    /**
     * Takes over the limits that the agents already have, because an earlier leader of the operator may have sent them,
     * and tells the agents when the trial is over. When the pods belong to another job of the same name, the old job's
     * values are dropped first.
     *
     * @return whether the pods belong to such another job
     */
    public boolean update(Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        boolean anotherJob = run.filter(known -> known.isSucceededBy(selected)).isPresent();
        if (anotherJob) {
            floorSeconds = 0;
            trial = LimitTrial.NONE;
            lifelessBurn = Optional.empty();
        }
        run = selected.isEmpty() ? run : Optional.of(WorkloadRun.of(selected));
        // The epoch's settings count only while one of its members is still selected, so that an old job's values do
        // not return. When the epoch ended before this leader had learnt its members, the agents' reports supply them.
        if (epoch.phase().hasEpoch()
                && !Collections.disjoint(PodUids.uids(selected), epoch.members().uids())) {
            adopt(epoch.members().detection());
            work.map(trial::during).filter(left -> !left.equals(trial)).ifPresent(this::publish);
        } else if (epoch.isBurntWithoutRoster()) {
            selected.stream()
                    .flatMap(pod -> epoch.reports().of(pod.uid()).stream())
                    .sorted(Comparator.comparingLong(GroupReport::getRevision))
                    .forEach(report -> {
                        adopt(report.getDetection());
                        noteBurn(report.getCause());
                    });
        }
        return anotherJob;
    }

    /**
     * Puts the limits into the settings that the agents get for the epoch that has just begun. When a lifeless pause
     * has ended the previous epoch, a new trial begins.
     */
    public void epochBegins() {
        incidents.ofThisRun().filter(last -> last.epoch >= begunEpoch).ifPresent(last -> noteBurn(last.burn));
        LimitTrial left = work.map(trial::after).orElse(trial);
        publish(lifelessBurn.map(burn -> left.afterRestart(burn, work)).orElse(left));
        begunEpoch = epoch.number();
        workBeganMillis = OptionalLong.empty();
        work = Optional.empty();
        lifelessBurn = Optional.empty();
    }

    private void publish(LimitTrial next) {
        trial = next;
        epoch.members()
                .setLearntDetection(Detection.newBuilder()
                        .setHangLearntLifelessSeconds(floorSeconds)
                        .addAllHangLifelessPlaces(next.places())
                        .setHangLifelessTrial(next.terms())
                        .build());
    }

    private void adopt(Detection ofEpoch) {
        raiseTo(ofEpoch.getHangLearntLifelessSeconds());
        if (ofEpoch.hasHangLifelessTrial()) {
            trial = new LimitTrial(ofEpoch.getHangLifelessPlacesList(), ofEpoch.getHangLifelessTrial());
        }
    }

    private void noteBurn(Cause burn) {
        raiseTo(burn.getLearntLifelessSeconds());
        if (burn.getLifelessLimitSeconds() > 0) {
            lifelessBurn = Optional.of(burn);
        }
    }

    private void raiseTo(int seconds) {
        floorSeconds = Math.clamp(seconds, floorSeconds, MAX_SECONDS);
    }
}
