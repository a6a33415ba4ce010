package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.roster.PodFact;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Measures for how long a group has had the same {@link Obstacle} to its start, and for how long its wrapped commands
 * have held nodes without an intact epoch.
 *
 * @param found the obstacle of the last decision
 * @param inEffect the same obstacle, once it has lasted for its time
 */
record ObstacleWatch(
        Optional<Obstacle> found, Stopwatch unchanged, Optional<Obstacle> inEffect, Stopwatch withoutEpoch) {
    static final ObstacleWatch IDLE =
            new ObstacleWatch(Optional.empty(), Stopwatch.STOPPED, Optional.empty(), Stopwatch.STOPPED);

    /** While a command of the last epoch may run, the rows are not asked, because no rank may start beside it. */
    ObstacleWatch follow(Observation seen, Function<ObstacleRule.Start, Optional<Obstacle>> rows) {
        long now = seen.nowNanos();
        List<PodFact> wrapped = seen.commands().wrappedPods();
        boolean allHaveEnded =
                !seen.barrier().commandsMayRun() && seen.barrier().unkillable().isEmpty();
        Optional<Obstacle> current = wrapped.isEmpty() || !allHaveEnded
                ? Optional.empty()
                : rows.apply(new ObstacleRule.Start(seen, wrapped));
        Stopwatch lasted = (current.equals(found) ? unchanged : Stopwatch.STOPPED).runningIf(current.isPresent(), now);
        // When a controller has recreated all pods of a job that has run, they hold their nodes before any of them
        // starts.
        boolean holdsNodes = wrapped.stream()
                .anyMatch(pod -> pod.running()
                        || (seen.epoch().number() > 0 && !pod.node().isEmpty()));
        return new ObstacleWatch(
                current,
                lasted,
                current.filter(obstacle -> lasted.hasReached(obstacle.seconds(), now)),
                withoutEpoch.runningIf(!seen.isIntact() && holdsNodes, now));
    }
}
