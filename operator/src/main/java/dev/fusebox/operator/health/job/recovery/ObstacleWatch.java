package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.PodUids;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Times the wait of a job whose commands cannot start. The label {@code fusebox.dev/run} makes them wait for an epoch.
 * An {@link Obstacle} is a reason why none can begin. It takes effect, and may end the wait, only once it has lasted
 * for some time, because pods that are just being created or deleted can look like one.
 *
 * @param found the obstacle of the last decision
 * @param unchanged runs while that obstacle stays the same
 * @param inEffect the same obstacle, once it has lasted for its time, and some command can get its order
 * @param withoutEpoch runs while the pods occupy nodes and no epoch runs, so that the status can warn of a long wait
 * @param ranUnprotected the UIDs of the pods whose commands still run from a time at which all had stepped aside
 * @param orders the pods that may have stepped aside without a report
 */
record ObstacleWatch(
        Optional<Obstacle> found,
        Stopwatch unchanged,
        Optional<Obstacle> inEffect,
        Stopwatch withoutEpoch,
        Set<String> ranUnprotected,
        AsideOrders orders) {
    static final ObstacleWatch IDLE = new ObstacleWatch(
            Optional.empty(), Stopwatch.STOPPED, Optional.empty(), Stopwatch.STOPPED, Set.of(), AsideOrders.NONE);

    /**
     * Looks for an obstacle with the rules in {@code rows}. While a command of the last epoch may still run, no
     * obstacle is looked for, because an obstacle can let commands start without an epoch, and the same work would then
     * run twice.
     */
    ObstacleWatch follow(Observation seen, Silences silences, Function<ObstacleRule.Start, Optional<Obstacle>> rows) {
        long now = seen.nowNanos();
        List<PodFact> wrapped = seen.commands().wrappedPods();
        boolean allHaveEnded =
                !seen.barrier().commandsMayRun() && seen.barrier().unkillable().isEmpty();
        Set<String> unprotected = stillUnprotected(seen);
        Optional<Obstacle> current = wrapped.isEmpty() || !allHaveEnded
                ? Optional.empty()
                : halfFollowed(seen, wrapped)
                        .or(() -> rows.apply(new ObstacleRule.Start(seen, wrapped, unprotected, silences)));
        Stopwatch lasted = (current.equals(found) ? unchanged : Stopwatch.STOPPED).runningIf(current.isPresent(), now);
        // A running pod occupies its node. When the job has run before, a pod that is only scheduled counts too,
        // because a controller may have recreated all pods, and they hold their nodes before any of them starts.
        // A pod whose agent keeps crashing never runs. It counts from the first crash on, also while the agent starts
        // again.
        boolean hasStarted = seen.epoch().number() > 0 || withoutEpoch.isRunning();
        boolean holdsNodes = wrapped.stream()
                .anyMatch(pod -> pod.running()
                        || pod.containers().comingBack().isPresent()
                        || (hasStarted && !pod.node().isEmpty()));
        Optional<Obstacle> due = current.filter(obstacle ->
                lasted.hasReached(obstacle.seconds(), now) && !wrapped.stream().allMatch(obstacle::awaitsReport));
        boolean cutApart = due.filter(obstacle -> obstacle.rule() == ObstacleRule.AGENTS_CUT_APART)
                .isPresent();
        return new ObstacleWatch(
                current,
                lasted,
                due,
                withoutEpoch.runningIf(!seen.isIntact() && holdsNodes, now),
                unprotected,
                orders.follow(seen, cutApart ? wrapped : List.of()));
    }

    /** An order that some pods have followed stays in force for the others, because they need the same ranks. */
    private Optional<Obstacle> halfFollowed(Observation seen, List<PodFact> wrapped) {
        return inEffect.filter(obstacle -> obstacle.rule() == ObstacleRule.AGENTS_CUT_APART
                && seen.livePods().stream().anyMatch(pod -> pod.command().aside())
                && orders.follow(seen, List.of()).byPod().keySet().containsAll(PodUids.uids(wrapped)));
    }

    /** Returns whether all pods answer their peers, and the commands are about to follow one that lacks the operator. */
    boolean awaitsLoneStart(Silences silences) {
        return silences.silentSinceNanos().isEmpty()
                && found.filter(obstacle -> obstacle.rule() == ObstacleRule.MEMBER_WITHOUT_OPERATOR
                                && obstacle.action() == RunAdvice.Action.STEP_ASIDE)
                        .isPresent();
    }

    private Set<String> stillUnprotected(Observation seen) {
        Set<String> aside = PodUids.uids(seen.livePods().stream()
                .filter(pod -> pod.command().asideUntilRestart())
                .toList());
        boolean wholeJob = aside.size() == seen.livePods().size()
                && aside.size() >= seen.pods().minMembers();
        return wholeJob
                ? aside
                : ranUnprotected.stream().filter(aside::contains).collect(Collectors.toSet());
    }
}
