package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.roster.PodFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The input of one evaluation of a group, and the output that its phases collect.
 *
 * @param nodesGone nodes that were deleted while they had pods
 * @param nowNanos monotonic
 * @param wall wall-clock time, for the status only
 * @param pushes the messages to send, in order and without repeats
 * @param events the events to emit
 */
public record Evaluation(
        GroupPods pods,
        Set<String> nodesGone,
        long nowNanos,
        Instant wall,
        Set<AgentPush> pushes,
        List<HealthEvent> events) {
    public static Evaluation of(GroupPods pods, Set<String> nodesGone, long nowNanos, Instant wall) {
        return new Evaluation(pods, nodesGone, nowNanos, wall, new LinkedHashSet<>(), new ArrayList<>());
    }

    public List<PodFact> candidates() {
        return pods.candidates();
    }

    public Map<String, PodFact> byUid() {
        return pods.byUid();
    }
}
