package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.ProgressTracker;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Finds a job that used to work, but does not get going after Fusebox has restarted its commands in their old pods. A
 * container keeps the lock files and shared memory of its last start, so new pods may help. This record decides when
 * all pods are due to be replaced, which is called a <em>renewal</em>, and is tried once.
 *
 * <p>A job is <em>lifeless</em> if one of its training processes (ranks) waits, and no process visibly works. The
 * agents report that. When it lasts too long in a job whose work seems to have begun, they burn the epoch.
 *
 * @param worked whether the job's ranks have ever made progress
 * @param progress the agents' latest report about the job's progress
 * @param members the UIDs of the pods of the latest epoch
 * @param inOldPods whether that epoch has begun in pods of the one before
 * @param burntInSetUp runs from the first epoch that the agents ended as lifeless although no report had shown progress
 *     in it, until a report does
 * @param renewal the pods that are due to be replaced
 */
record LifelessWatch(
        boolean worked,
        Progress progress,
        Set<String> members,
        boolean inOldPods,
        Stopwatch burntInSetUp,
        Optional<Renewal> renewal) {

    /** An agent's report, when it arrived, and the last epoch in which any report showed progress. */
    record Progress(ProgressReport report, long heardNanos, long workedEpoch) {}

    /** The UIDs of the pods that are due to go, because that epoch did not get going. */
    record Renewal(long epoch, Set<String> uids) {}

    /**
     * Returns the state with which a new leader of the operator begins. It cannot know in which pods earlier epochs
     * ran, so it assumes that an epoch which is already running reuses old pods.
     */
    static LifelessWatch restored(boolean worked, boolean inheritsEpoch) {
        Progress none = new Progress(ProgressReport.getDefaultInstance(), 0, 0);
        return new LifelessWatch(worked, none, Set.of(), inheritsEpoch, Stopwatch.STOPPED, Optional.empty());
    }

    /**
     * Records a progress report. When it shows that the epoch's work has begun, the job has got going, so no renewal is
     * due. That sets {@code worked} only if all ranks are watched.
     */
    LifelessWatch afterReport(ProgressReport report, long nowNanos) {
        if (!report.hasSinceFirstProgressMilliseconds()) {
            Progress none = new Progress(report, nowNanos, progress.workedEpoch);
            return new LifelessWatch(worked, none, members, inOldPods, burntInSetUp, renewal);
        }
        Progress some = new Progress(report, nowNanos, report.getGroupEpoch().getEpoch());
        return new LifelessWatch(
                worked || report.getRanksWatched(), some, members, inOldPods, Stopwatch.STOPPED, Optional.empty());
    }

    LifelessWatch afterEpochBegan(Set<String> newMembers) {
        return new LifelessWatch(
                worked, progress, members, !Collections.disjoint(members, newMembers), burntInSetUp, renewal);
    }

    /** Forgets the progress of an earlier job of the same name. */
    LifelessWatch forAnotherJob() {
        return new LifelessWatch(false, progress, members, inOldPods, burntInSetUp, Optional.empty());
    }

    /** Returns whether a pod of the renewal has gone, so that the job has had its one try with new pods. */
    boolean hasBegunRenewal(Observation seen) {
        return renewal.filter(due -> !PodUids.uids(seen.livePods()).containsAll(due.uids))
                .isPresent();
    }

    /**
     * Decides whether new pods are due. {@code renewed} says that the job has got them since its last progress. When
     * the group has no {@code burnWhenLifelessAfterSeconds}, they are never due. While the epoch is burnt, the last
     * decision stays, unless {@code burntInSetUp} runs or the renewal has begun.
     */
    LifelessWatch follow(Observation seen, boolean renewed) {
        Observation.Epoch epoch = seen.epoch();
        Set<String> live = PodUids.uids(seen.livePods());
        Set<String> current = epoch.phase().hasEpoch() && !Collections.disjoint(live, epoch.members())
                ? Set.copyOf(epoch.members())
                : members;
        // When a long set-up communicates, agents take that for training steps, and end the epoch at the next pause.
        // Such an epoch counts as one that did not get going.
        boolean burntBeforeWork = renewal.isEmpty() && progress.workedEpoch < epoch.number() && epoch.burntAsLifeless();
        Stopwatch burnt = burntInSetUp.runningIf(burntInSetUp.isRunning() || burntBeforeWork, seen.nowNanos());
        Optional<Renewal> next = renewal;
        if (hasBegunRenewal(seen)) {
            // When the first eviction has ended the epoch, the renewal stays due until the other pods have followed.
            burnt = Stopwatch.STOPPED;
            next = renewal.filter(due -> !Collections.disjoint(live, due.uids));
        } else if (epoch.fuse() != Fuse.BURNT || burnt.isRunning()) {
            // When one pod has opted out of repairs, all stay, because a controller may recreate all pods after one
            // eviction.
            boolean due = worked
                    && !renewed
                    && inOldPods
                    && seen.livePods().stream().noneMatch(PodFact::excluded)
                    && (burnt.isRunning() || isLifelessFor(0, seen));
            next = renewal.or(() -> Optional.of(new Renewal(epoch.number(), current)))
                    .filter(_ -> due);
        }
        return new LifelessWatch(
                worked, progress, current, inOldPods, burnt, next.filter(due -> limitSeconds(seen) > 0));
    }

    /** Returns whether a job that has worked before has now been lifeless since its restart for at least that long. */
    boolean hasLasted(long seconds, Observation seen) {
        return worked
                && (isLifelessFor(seconds, seen)
                        || (seen.epoch().fuse() != Fuse.NONE && burntInSetUp.hasReached(seconds, seen.nowNanos())));
    }

    /**
     * Returns whether a valid report shows that the running epoch has not begun its work, and has been lifeless for too
     * long. The limit is the longest of {@code leastSeconds}, the group's setting, and the limit that the agents apply,
     * which they raise for a job with long healthy pauses.
     */
    private boolean isLifelessFor(long leastSeconds, Observation seen) {
        ProgressReport report = progress.report;
        long limit = Math.max(leastSeconds, Math.max(limitSeconds(seen), report.getLifelessLimitSeconds()));
        return seen.isIntact()
                && report.getGroupEpoch().getEpoch() == seen.epoch().number()
                && seen.nowNanos() - progress.heardNanos < ProgressTracker.EXPIRY_NANOS
                && report.getLifelessStartMilliseconds() >= TimeUnit.SECONDS.toMillis(limit);
    }

    private static int limitSeconds(Observation seen) {
        return seen.spec().detection().getHangBurnWhenLifelessAfterSeconds();
    }
}
