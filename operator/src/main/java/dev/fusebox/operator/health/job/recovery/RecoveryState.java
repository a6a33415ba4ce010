package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * All that the {@link RecoveryTable} remembers about one job between two decisions. Only the attempts are stored in the
 * status; a new leader of the operator observes the rest again. The methods here record events, and decide nothing.
 *
 * @param attempts the job's latest runs, and the remedies that followed them
 * @param starts by pod UID, the number of epochs in which its container has run. When the number is 2, a failure may
 *     come from files or ports that the command's first run has left behind
 * @param replacement the new pod that the job's restart waits for, if there is one
 * @param exits the hand-over that is under way
 * @param waitClock for how long the commands have waited for their restart
 * @param lostPods which pods do not answer, and since when
 * @param lifeless whether a restart has left the job without a sign of life
 * @param obstacles why no epoch can begin, and since when
 * @param room for how long the job has waited for a node with room
 * @param refused the pods that their nodes have just refused
 * @param working runs while an epoch does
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
        RoomWatch room,
        RefusedPods refused,
        Stopwatch working) {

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
                RoomWatch.IDLE,
                RefusedPods.NONE,
                Stopwatch.STOPPED);
    }

    /** Records a new or revised attempt. */
    public RecoveryState with(Attempts newer) {
        return with(newer, exits, lifeless);
    }

    /**
     * Records a pod's report about the job's progress in the current epoch. A lifeless job gets new pods only once, and
     * progress allows that again.
     */
    public RecoveryState afterReport(ProgressReport report, long nowNanos) {
        boolean works = report.hasSinceFirstProgressMilliseconds() && report.getRanksWatched();
        return with(works ? attempts.withRenewed(false) : attempts, exits, lifeless.afterReport(report, nowNanos));
    }

    /** Records that the current hand-over has been written to the status, so that a new leader would know of it. */
    public RecoveryState afterHandOverStored() {
        return with(attempts, exits.map(Exits::asStored), lifeless);
    }

    /** Returns the UIDs of the pods that may step aside at an order, and be cut off before they report it. */
    public Set<String> orderedAside() {
        return obstacles.orders().byPod().keySet();
    }

    /** Records that the group's pods now belong to another job of the same name. */
    public RecoveryState forAnotherJob() {
        return with(attempts, exits, lifeless.forAnotherJob());
    }

    /**
     * Records that the observed epoch has just begun. When a container has run under another leader, its number of
     * {@code starts} is unknown, and is set to 3. That is above 2, so its next failure is not attributed to what the
     * command's first run has left behind.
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
                room,
                refused,
                working);
    }

    private RecoveryState with(Attempts record, Optional<Exits> handOver, LifelessWatch watch) {
        return new RecoveryState(
                record, starts, replacement, handOver, waitClock, lostPods, watch, obstacles, room, refused, working);
    }
}
