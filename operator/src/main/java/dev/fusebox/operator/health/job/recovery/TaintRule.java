package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Removal.Ground;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when to lift a taint early. To move a job's pod, Fusebox closes its node with a taint for an hour or more.
 * These rules reopen the node before that time is over. They are rows of the {@link RecoveryTable}, and all that match
 * apply.
 */
enum TaintRule implements Rule<TaintRule.ClosedNodes, List<Actions.NodeRelease>> {
    /**
     * A pod has waited and found no other node, so a closed node is reopened. The wait is ten minutes, in which an
     * autoscaler can add one. Otherwise the job would stand still for hours beside a node that may work. When the node
     * was left for the first time, and only for failures of one pod, the wait is short, because a new pod there has yet
     * to be tried. The node that was closed first comes first, also if another job of the same pool has closed it for
     * failures.
     */
    NO_OTHER_ROOM {
        @Override
        public Optional<List<Actions.NodeRelease>> match(ClosedNodes closed) {
            return closed.candidates()
                    .filter(node -> closed.withoutRoom.toSeconds()
                            >= (closed.isFirstTry(node.getValue()) ? SHORT_WAIT_SECONDS : WAIT_SECONDS))
                    .min(Comparator.comparing(node -> node.getValue().since()))
                    .map(node -> List.of(new Actions.NodeRelease(
                            this,
                            node.getKey(),
                            node.getValue(),
                            new Reopening(
                                    "the job finds no other room",
                                    closed.isOwn(node.getValue()) && !closed.isFirstTry(node.getValue())))));
        }
    },

    /**
     * Leaving nodes has not helped, so those that were closed for the job's latest failures are reopened. Otherwise a
     * bug would keep sound nodes closed: if all pods have it, the first to fail ends the others, and so its node seems
     * to be the cause. Evidence from outside the job stands.
     */
    FAILURE_FOLLOWS_JOB {
        @Override
        public Optional<List<Actions.NodeRelease>> match(ClosedNodes closed) {
            return Optional.of(closed.marks()
                    .filter(node ->
                            closed.isOwn(node.getValue()) && closed.hasNotHelped(node.getKey(), node.getValue()))
                    .filter(node -> node.getValue().isFor(Ground.REPEATED_FAILURE)
                            || node.getValue().isFor(Ground.REFUSED_POD))
                    .map(node -> new Actions.NodeRelease(
                            this, node.getKey(), node.getValue(), new Reopening("the job fails without it too", false)))
                    .toList());
        }
    };

    private static final long WAIT_SECONDS = 600;

    /** An autoscaler notices a pod without room within this time, and then adds a node in any case. */
    private static final long SHORT_WAIT_SECONDS = 20;

    /**
     * The nodes that Fusebox keeps closed, as one job sees them.
     *
     * @param withoutRoom for how long the job has waited for room
     */
    record ClosedNodes(Observation seen, Attempts attempts, Duration withoutRoom) {
        /** Returns the marks by node. A mark records for which job, why and when the node was closed. */
        Stream<Map.Entry<String, BadNodeMark>> marks() {
            return seen.repairs().taintedNodes().entrySet().stream();
        }

        /** Returns the closed nodes that a pod without room might fit; none if no pod lacks room. */
        Stream<Map.Entry<String, BadNodeMark>> candidates() {
            return marks().filter(node ->
                    seen.lacksRoom() && (isOwn(node.getValue()) || mayBorrow(node.getKey(), node.getValue())));
        }

        boolean isOwn(BadNodeMark mark) {
            return mark.group().equals(seen.spec().key());
        }

        boolean isFirstTry(BadNodeMark mark) {
            return isOwn(mark) && mark.move().round() == 1 && mark.isFor(Ground.REPEATED_FAILURE);
        }

        /** Another job's node counts if only that job's failures speak against it, and it is in a pool of this job. */
        private boolean mayBorrow(String node, BadNodeMark mark) {
            return seen.mayReplacePods()
                    && mark.isFor(Ground.REPEATED_FAILURE)
                    && poolOf(node).stream()
                            .anyMatch(pool -> seen.livePods().stream()
                                    .anyMatch(pod -> poolOf(pod.node()).equals(Optional.of(pool))));
        }

        private Optional<String> poolOf(String node) {
            return seen.nodes().named(node).map(found -> found.standing().pool());
        }

        boolean hasNotHelped(String node, BadNodeMark mark) {
            if (attempts.programAtFaultSince()
                    .filter(since -> !mark.since().isBefore(since))
                    .isPresent()) {
                return true;
            }
            Patience patience = Patience.of(attempts, seen.spec().remediation());
            return patience.isOver()
                    && !mark.since().isBefore(patience.stretch().since())
                    && attempts.runs()
                            .limit(1)
                            .anyMatch(last -> last.next().isPresent()
                                    && last.attempt().epoch() > mark.move().epoch()
                                    && !last.attempt().isOn(node));
        }
    }
}
