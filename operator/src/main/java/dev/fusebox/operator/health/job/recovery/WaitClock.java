package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.epoch.GroupPhase;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.model.PodUids;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Measures for how long a job that has run before has waited for its restart with nothing under way that brings it
 * closer. After some time on this clock, a {@link WaitRule} hands the job over: its commands exit, so that the
 * workload's own controller acts. Each common start of the commands is a numbered epoch.
 *
 * <p>The clock stands while a command of the last epoch may still run, as when it saves or its pod is cut off, while a
 * pod is being replaced, and while a pod starts. It also stands while a person has paused the group, or the operator
 * has no leader.
 *
 * @param afterEpoch the epoch of the job's last run, after which this wait began
 * @param wasIntact whether an epoch has run in a workload whose spec the operator has read. That shows that the job has
 *     run even if all its pods were deleted, and no attempt was recorded
 * @param pods the UIDs of the job's live pods
 * @param waited the time counted before {@code counting} began
 * @param counting runs while the clock does
 * @param startingPods the UIDs of the pods that are starting on ready nodes
 * @param starting runs while the same pods are starting
 */
record WaitClock(
        long afterEpoch,
        boolean wasIntact,
        Set<String> pods,
        Duration waited,
        Stopwatch counting,
        Set<String> startingPods,
        Stopwatch starting) {

    /** A pod's start, with the pull of a large image and its init containers, may take this long before it counts. */
    private static final long START_SECONDS = 2_700;

    /** Continues the wait that the status has stored. */
    static WaitClock restored(Attempts attempts) {
        Duration waited = Duration.ofMinutes(attempts.tries().waitedMinutes());
        return new WaitClock(
                lastRunEpoch(attempts), false, Set.of(), waited, Stopwatch.STOPPED, Set.of(), Stopwatch.STOPPED);
    }

    /** Returns whether the commands have run since this wait began. */
    boolean isOver(Observation seen, Attempts attempts) {
        return seen.isIntact() || afterEpoch != lastRunEpoch(attempts);
    }

    WaitClock reset(Attempts attempts) {
        return new WaitClock(
                lastRunEpoch(attempts),
                wasIntact,
                Set.of(),
                Duration.ZERO,
                Stopwatch.STOPPED,
                Set.of(),
                Stopwatch.STOPPED);
    }

    /**
     * Moves the clock on. When none of the earlier pods is left, the wait begins anew, because new pods for all are
     * what a hand-over would bring.
     *
     * @param stands whether the job waits for something that Fusebox ends by itself: a pause before the restart, or a
     *     node that it has closed
     */
    WaitClock follow(Observation seen, Attempts attempts, boolean stands) {
        long now = seen.nowNanos();
        List<PodFact> live = seen.livePods();
        // The workload's size is 0 until the operator has read it from the workload's spec.
        boolean hasBeenIntact = wasIntact
                || (seen.isIntact()
                        && live.stream().anyMatch(pod -> pod.command().rules().size() > 0));
        boolean waits = (hasBeenIntact || !attempts.equals(Attempts.EMPTY)) && !stands && nothingIsUnderWay(seen);
        Set<String> uids = PodUids.uids(live);
        Set<String> startingNow = PodUids.uids(live.stream()
                .filter(pod -> waits
                        && seen.nodes().state(pod.node()) == NodeState.READY
                        && !pod.command().running())
                .toList());
        boolean allAreNew = !pods.isEmpty() && Collections.disjoint(pods, uids);
        return new WaitClock(
                afterEpoch,
                hasBeenIntact,
                uids,
                allAreNew ? Duration.ZERO : waited.plus(counting.elapsed(now)),
                Stopwatch.STOPPED.runningIf(waits && startingNow.isEmpty(), now),
                startingNow,
                starting.runningIf(!startingNow.isEmpty() && startingNow.equals(startingPods), now));
    }

    /**
     * Returns whether a command waits for the next epoch, and nothing brings that closer. It is also false when the job
     * cannot be handed over, because a hand-over is all that the clock is for.
     */
    private static boolean nothingIsUnderWay(Observation seen) {
        return seen.leading()
                && !seen.barrier().commandsMayRun()
                && (seen.isGathering() || seen.epoch().phase() == GroupPhase.FORMING)
                && !seen.repairs().underWay()
                && seen.spec().remediation().pauseRequests().isEmpty()
                && seen.livePods().stream().anyMatch(seen.commands()::waits)
                && seen.commands().canBeHandedOver();
    }

    /**
     * Returns the seconds that count towards a hand-over now. While the clock stands, that is 0, with one exception:
     * when the same pods have been starting for {@link #START_SECONDS}, that whole time counts, so that a start that
     * never ends also leads to a hand-over.
     */
    long seconds(long nowNanos) {
        if (counting.isRunning()) {
            return waited.toSeconds();
        }
        return starting.hasReached(START_SECONDS, nowNanos)
                ? starting.elapsed(nowNanos).toSeconds()
                : 0;
    }

    int minutes() {
        return (int) waited.toMinutes();
    }

    private static long lastRunEpoch(Attempts attempts) {
        return attempts.runs().findFirst().map(entry -> entry.attempt().epoch()).orElse(0L);
    }
}
