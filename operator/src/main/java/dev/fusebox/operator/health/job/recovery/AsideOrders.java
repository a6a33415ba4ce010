package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.Supervisor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Remembers the pods that {@link ObstacleRule#AGENTS_CUT_APART} has told to step aside. A pod can follow the order and
 * be cut off before it reports that, and its command then holds no lease. So these pods are not replaced as lost, and
 * the status stores no fence while there is one; see docs/develop/fence.md, "Agents that do not reach each other".
 *
 * @param byPod by UID
 */
record AsideOrders(Map<String, Order> byPod) {
    static final AsideOrders NONE = new AsideOrders(Map.of());

    /** The group's epoch and the restart count of the pod's container when it last got the order. */
    record Order(long epoch, int restarts) {}

    /** Adds the pods that get the order now, and drops those that are known not to follow an earlier one. */
    AsideOrders follow(Observation seen, List<PodFact> ordered) {
        if (byPod.isEmpty() && ordered.isEmpty()) {
            return this;
        }
        Map<String, Order> open = new HashMap<>();
        for (PodFact pod : seen.pods().all()) {
            if (byPod.get(pod.uid()) instanceof Order order && !isVoid(order, pod, seen)) {
                open.put(pod.uid(), order);
            }
        }
        ordered.forEach(pod -> open.put(
                pod.uid(), new Order(seen.epoch().number(), pod.containers().restarts())));
        return new AsideOrders(open);
    }

    /** A command in a later epoch shows that the order was withdrawn, because advice is sent before a roster. */
    private static boolean isVoid(Order order, PodFact pod, Observation seen) {
        Commands commands = seen.commands();
        return (pod.finished() && pod.command().terminated())
                || (commands.waits(pod) && pod.containers().restarts() != order.restarts)
                || (commands.state(pod) == Supervisor.RUNNING
                        && commands.reports(pod).anyMatch(report -> report.getEpoch() > order.epoch));
    }
}
