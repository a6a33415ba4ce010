package dev.fusebox.operator.health.input;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.HealthEvent;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One pass of the operator over a FailureGroup, comparable to one reconciliation. Every phase of the pass gets this
 * record, so that all see the same pods and the same time. The phases send nothing themselves; they add their output to
 * the two mutable collections.
 *
 * @param nodesGone the names of nodes that were deleted while they had pods
 * @param nowNanos monotonic time, for all timeouts
 * @param wall wall-clock time, for timestamps in the status and for comparison with those of Kubernetes
 * @param pushes collects the messages for the agents in the pods, in order and without repeats
 * @param events collects the Kubernetes events to emit
 */
public record Evaluation(
        GroupPods pods,
        Set<String> nodesGone,
        long nowNanos,
        Instant wall,
        Set<AgentPush> pushes,
        List<HealthEvent> events) {
    /** Begins an evaluation that has no output yet. */
    public static Evaluation of(GroupPods pods, Set<String> nodesGone, long nowNanos, Instant wall) {
        return new Evaluation(pods, nodesGone, nowNanos, wall, new LinkedHashSet<>(), new ArrayList<>());
    }

    /** Returns the pods that could be members of the group; see {@link GroupPods}. */
    public List<PodFact> candidates() {
        return pods.candidates();
    }

    public Map<String, PodFact> byUid() {
        return pods.byUid();
    }
}
