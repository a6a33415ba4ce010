package dev.fusebox.operator.health.incident;

import dev.fusebox.operator.health.epoch.CurrentEpoch;
import dev.fusebox.operator.health.input.Evaluation;
import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.operator.health.ladder.HandOver;
import dev.fusebox.operator.health.ladder.History;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.operator.health.model.RemediationView.Stall;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Follows a job through its restarts, and finds one that does not get going. A container keeps the lock files and shared
 * memory of its last start, so new pods may help. Not thread-safe; time is an argument.
 */
public final class LifelessRestarts {

    private final CurrentEpoch epoch;
    private final IncidentTracker incidents;
    private Optional<IncidentRun> run = Optional.empty();
    private LimitMemory learnt = new LimitMemory();
    private final AttemptRecorder attempts;
    /** Whether the job's watched ranks have ever made progress. */
    private boolean worked;

    private ProgressReport latest = ProgressReport.getDefaultInstance();
    private long heardNanos;
    private Set<String> members = Set.of();
    private boolean inPlace;
    private long workedEpoch;

    /** When an epoch first burnt as lifeless before its work had begun. Agents take a long set-up for a few steps. */
    private Optional<Long> burntInSetUpNanos = Optional.empty();

    private Optional<Renewal> renewal = Optional.empty();

    /** The UIDs of the pods that are due to go, because that epoch did not get going. */
    public record Renewal(long epoch, Set<String> uids) {}

    public LifelessRestarts(CurrentEpoch epoch, IncidentTracker incidents, AttemptRecorder attempts) {
        this.attempts = attempts;
        this.inPlace = epoch.isInherited();
        this.epoch = epoch;
        this.incidents = incidents;
        this.worked = incidents.timeLost().awaitsProgressSince().isPresent()
                || incidents
                        .ofThisRun()
                        .filter(last -> last.timeline.has(TimelineEvent.LAST_PROGRESS))
                        .isPresent();
    }

    /** Records a member's report about the current epoch. */
    public void progressReported(ProgressReport report, long nowNanos) {
        latest = report;
        heardNanos = nowNanos;
        learnt.raiseTo(report.getLearntLifelessSeconds());
        if (report.hasSinceFirstProgressMilliseconds()) {
            if (report.getRanksWatched()) {
                worked = true;
                setRenewed(false);
            }
            workedEpoch = epoch.number();
            burntInSetUpNanos = Optional.empty();
            renewal = Optional.empty();
        }
    }

    /** Decides whether new pods are due. Must precede the beginning of the next epoch. */
    public void update(Evaluation now) {
        List<PodFact> selected = now.pods().selected();
        if (run.filter(known -> known.isSucceededBy(selected)).isPresent()) {
            learnt = new LimitMemory();
            worked = false;
            renewal = Optional.empty();
        }
        run = selected.isEmpty() ? run : Optional.of(IncidentRun.of(selected));
        if (epoch.phase().hasEpoch()
                && !Collections.disjoint(PodUids.uids(selected), epoch.members().uids())) {
            members = Set.copyOf(epoch.members().uids());
            learnt.add(epoch.members().detection());
        } else if (epoch.isBurntWithoutRoster()) {
            selected.forEach(pod -> epoch.reports().of(pod.uid()).ifPresent(learnt::add));
        }
        if (burntInSetUpNanos.isEmpty() && hasBurntInSetUp()) {
            burntInSetUpNanos = Optional.of(now.nowNanos());
        }
        decide(selected, now);
    }

    private boolean hasBurntInSetUp() {
        return renewal.isEmpty()
                && workedEpoch < epoch.number()
                && incidents
                        .ofThisRun()
                        .filter(last -> last.epoch == epoch.number() && last.burn.getLifelessLimitSeconds() > 0)
                        .isPresent();
    }

    private void decide(List<PodFact> selected, Evaluation now) {
        Set<String> live = PodUids.uids(selected);
        if (renewal.filter(due -> !live.containsAll(due.uids())).isPresent()) {
            // The first eviction ends the epoch, and the other pods follow it.
            burntInSetUpNanos = Optional.empty();
            setRenewed(true);
            renewal = renewal.filter(due -> !Collections.disjoint(live, due.uids()));
        } else if (epoch.fuse() != Fuse.BURNT || burntInSetUpNanos.isPresent()) {
            // A controller may recreate all pods after one eviction, so one opt-out keeps them all.
            boolean due = worked
                    && !attempts.history().standstill().renewed()
                    && inPlace
                    && selected.stream().noneMatch(PodFact::excluded)
                    && (burntInSetUpNanos.isPresent() || isLifelessFor(0, now.nowNanos()));
            renewal = due ? renewal.or(() -> Optional.of(new Renewal(epoch.number(), members))) : Optional.empty();
        }
        renewal = renewal.filter(due -> limitSeconds() > 0);
    }

    private void setRenewed(boolean renewed) {
        History.Standstill was = attempts.history().standstill();
        attempts.change(history -> history.with(new History.Standstill(was.waitedMinutes(), was.handOvers(), renewed)));
    }

    /** Passes what was learnt to the epoch that has just begun. */
    public void epochBegins() {
        incidents.ofThisRun().ifPresent(last -> learnt.add(last.burn));
        epoch.members().remind(learnt.asSettings());
        inPlace = !Collections.disjoint(members, epoch.members().uids());
    }

    private int limitSeconds() {
        return epoch.spec().detection().getHangBurnWhenLifelessAfterSeconds();
    }

    private boolean isLifelessFor(long leastSeconds, long nowNanos) {
        int limit = Math.max(limitSeconds(), latest.getLifelessLimitSeconds());
        return epoch.fuse() == Fuse.INTACT
                && latest.getGroupEpoch().getEpoch() == epoch.number()
                && nowNanos - heardNanos < ProgressTracker.EXPIRY_NANOS
                && latest.getLifelessStartMilliseconds() >= TimeUnit.SECONDS.toMillis(Math.max(leastSeconds, limit));
    }

    public Optional<Renewal> renewal() {
        return renewal;
    }

    /** Returns the stall of a job that gets no new pods, or that they have not helped. */
    public Optional<Stall> stall(long nowNanos) {
        boolean lasts = isLifelessFor(HandOver.TIMEOUT_SECONDS, nowNanos)
                || burntInSetUpNanos
                        .filter(since -> epoch.fuse() != Fuse.NONE
                                && nowNanos - since >= TimeUnit.SECONDS.toNanos(HandOver.TIMEOUT_SECONDS))
                        .isPresent();
        if (!worked || !lasts) {
            return Optional.empty();
        }
        return Optional.of(
                new Stall(
                        Stall.Kind.LIFELESS_RESTART,
                        "The job made progress before its restart, but has been lifeless since, and has not got going for ten minutes. Fusebox leaves it running."
                                + " It may wait for a lock file of its last start: delete its pods, and look for such files on its volumes."));
    }
}
