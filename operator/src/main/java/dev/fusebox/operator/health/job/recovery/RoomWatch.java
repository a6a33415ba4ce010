package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeFact;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows a job's wait for a node with room, while Fusebox keeps nodes closed as bad. The {@link TaintRule rules}
 * reopen these nodes one at a time, each after its own wait.
 *
 * @param waited runs from when a pod has fitted no node, until the job runs or a node is reopened
 * @param closed the nodes that Fusebox keeps closed
 * @param openAtLastWait the nodes that took pods when the job last gave up such a wait; empty if it never has
 */
record RoomWatch(Stopwatch waited, Set<String> closed, Optional<Set<String>> openAtLastWait) {
    static final RoomWatch IDLE = new RoomWatch(Stopwatch.STOPPED, Set.of(), Optional.empty());

    /** The wait goes on while the job's controller recreates its pods, although none is unschedulable then. */
    RoomWatch follow(Observation seen) {
        Set<String> closedNow = Set.copyOf(seen.repairs().taintedNodes().keySet());
        boolean waits = !closedNow.isEmpty()
                && closedNow.containsAll(closed)
                && (seen.lacksRoom() || (waited.isRunning() && !seen.isIntact()));
        return new RoomWatch(waited.runningIf(waits, seen.nowNanos()), closedNow, openAtLastWait);
    }

    /** Notes that the job gives up its wait for room, and takes that node again. */
    RoomWatch afterWaitFor(String node, Observation seen) {
        Stream<String> open =
                seen.nodes().all().stream().filter(NodeFact::takesPods).map(NodeFact::name);
        return new RoomWatch(
                waited, closed, Optional.of(Stream.concat(open, Stream.of(node)).collect(Collectors.toSet())));
    }

    /** Returns whether the node's pool has gained an open node since the last wait, as by a repair or an autoscaler. */
    boolean hasGrown(NodeFact node, Observation seen) {
        return openAtLastWait.stream()
                .anyMatch(known -> seen.nodes().all().stream()
                        .filter(other ->
                                other.standing().pool().equals(node.standing().pool()))
                        .anyMatch(other -> other.takesPods() && !known.contains(other.name())));
    }
}
