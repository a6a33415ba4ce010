package dev.fusebox.operator.health.job.pace;

import dev.fusebox.operator.facts.PodFact;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a job's pace means for its nodes, as input for the recovery table.
 *
 * @param candidates the pods with a suspected node of their own that another node could take, the likeliest first
 * @param left the nodes that such a pod has just left, until all pods have a node again
 * @param slow the nodes that a pod has left since the last evaluation, and on which the job was slower
 * @param sound the nodes whose links have been compared since the last evaluation, and are not degraded
 */
public record Departures(List<Candidate> candidates, Set<String> left, Set<String> slow, Set<String> sound) {
    public static final Departures NONE = new Departures(List.of(), Set.of(), Set.of(), Set.of());

    /**
     * A pod that may leave its node.
     *
     * @param gainSeconds by how much the job's loss to that node exceeds the time of a restart; empty unless the node
     *     slows the job
     */
    public record Candidate(PodFact pod, Optional<Double> gainSeconds) {}
}
