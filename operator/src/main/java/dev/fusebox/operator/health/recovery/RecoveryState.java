package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * All that the {@link RecoveryTable} remembers about one job between two decisions. Only the attempts are stored in the
 * status; a new leader observes the rest again. The methods here record events, and decide nothing.
 *
 * @param starts by pod UID, the number of epochs in which its container has run
 * @param withoutRoom runs while a moved pod fits no node
 */
public record RecoveryState(
        Attempts attempts,
        Map<String, Integer> starts,
        PendingReplacement replacement,
        Optional<Exits> exits,
        WaitClock waitClock,
        LostPodWatch lostPods,
        LifelessWatch lifeless,
        ObstacleWatch obstacles,
        Stopwatch withoutRoom) {

    /**
     * Returns the state with which a leader begins.
     *
     * @param worked whether the status shows that the job has made progress
     * @param inheritsEpoch whether another leader has begun the current epoch
     */
    public static RecoveryState restored(Attempts stored, boolean worked, boolean inheritsEpoch) {
        return new RecoveryState(
                stored,
                Map.of(),
                PendingReplacement.NONE,
                Optional.empty(),
                WaitClock.restored(stored),
                LostPodWatch.IDLE,
                LifelessWatch.restored(worked, inheritsEpoch),
                ObstacleWatch.IDLE,
                Stopwatch.STOPPED);
    }

    /** Records a new or revised attempt. */
    public RecoveryState with(Attempts newer) {
        return with(newer, exits, lifeless);
    }

    /** Records a member's report about the job's progress in the current epoch. */
    public RecoveryState afterReport(ProgressReport report, long nowNanos) {
        boolean works = report.hasSinceFirstProgressMilliseconds() && report.getRanksWatched();
        return with(works ? attempts.withRenewed(false) : attempts, exits, lifeless.afterReport(report, nowNanos));
    }

    /** Records that the status has the hand-over that is under way. */
    public RecoveryState afterHandOverStored() {
        return with(attempts, exits.map(Exits::asStored), lifeless);
    }

    /** Records that the group's pods now belong to another job of the same name. */
    public RecoveryState forAnotherJob() {
        return with(attempts, exits, lifeless.forAnotherJob());
    }

    /**
     * Records that the observed epoch has just begun. When a container has run under another leader, its count is unknown,
     * so it begins above that of a first restart.
     */
    public RecoveryState afterEpochBegan(Observation seen) {
        Map<String, Integer> counts = seen.pods().candidates().stream()
                .collect(Collectors.toMap(
                        PodFact::uid, pod -> seen.commands().hasRun(pod) ? starts.getOrDefault(pod.uid(), 2) + 1 : 1));
        return new RecoveryState(
                attempts,
                counts,
                PendingReplacement.NONE,
                exits,
                waitClock,
                lostPods,
                lifeless.afterEpochBegan(seen.epoch().members()),
                obstacles,
                withoutRoom);
    }

    private RecoveryState with(Attempts record, Optional<Exits> handOver, LifelessWatch watch) {
        return new RecoveryState(
                record, starts, replacement, handOver, waitClock, lostPods, watch, obstacles, withoutRoom);
    }
}
