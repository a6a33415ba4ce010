package dev.fusebox.operator.repair.cluster;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Limits;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the repair planner knows about the whole cluster at one review. Some rules for repairs look beyond one group:
 * for example, nothing is repaired while too many nodes have stopped renewing their Leases. Their input is computed
 * here once, and shared by all groups.
 *
 * @param facts the watched pods, nodes and node Leases
 * @param agents the latest reports of the agents
 * @param stale the names of the nodes whose kubelet has not renewed the node's Lease for half its duration
 * @param answering those stale nodes on which a pod still answers its peers or the operator, so that they are not dead
 * @param bad the nodes that Fusebox has tainted because a job kept failing there
 * @param figures the counts of nodes, and the state of the operator itself, that the rules compare with their limits
 */
public record ClusterView(
        ClusterFacts facts,
        AgentStates agents,
        Set<String> stale,
        Set<String> answering,
        BadNodes bad,
        Limits.Cluster figures,
        Moment now) {

    /**
     * Computes the view in one pass over the nodes.
     *
     * @param grants the actions that the administrator allows for each namespace
     * @param loopLate whether the operator is so overloaded that it may have missed a member's return
     */
    public static ClusterView of(
            ClusterFacts facts,
            AgentStates agents,
            Stream<GroupState> groups,
            Grants grants,
            BadNodes bad,
            boolean loopLate,
            Moment now) {
        Set<String> stale = new HashSet<>();
        Set<String> answering = new HashSet<>();
        int staleWithMembers = 0;
        int staleWithPods = 0;
        int heldAlive = 0;
        for (NodeFact node : facts.nodes()) {
            if (facts.leases().freshness(node.name(), now.nanos()).isStale()) {
                stale.add(node.name());
                List<PodFact> pods = facts.podsOn(node.name());
                staleWithMembers += pods.stream().anyMatch(pod -> pod.injected() && pod.live()) ? 1 : 0;
                staleWithPods += pods.stream().anyMatch(pod -> pod.injected() && !pod.finished()) ? 1 : 0;
                pods.stream().filter(pod -> agents.isAttached(pod.uid())).forEach(pod -> answering.add(pod.node()));
            } else if (!node.marker().isEmpty()) {
                heldAlive++;
            }
        }
        if (!stale.isEmpty()) {
            groups.flatMap(GroupState::reachedByPeers)
                    .flatMap(uid -> facts.pod(uid).stream())
                    .map(PodFact::node)
                    .filter(stale::contains)
                    .forEach(answering::add);
        }
        boolean hasWorkers = facts.nodes().stream().anyMatch(node -> !node.controlPlane());
        long leadingSeconds = now.secondsSince(now.leadingSinceNanos());
        return new ClusterView(
                facts,
                agents,
                stale,
                answering,
                bad,
                new Limits.Cluster(
                        facts.nodes().size(),
                        stale.size(),
                        staleWithMembers,
                        staleWithPods,
                        heldAlive,
                        hasWorkers,
                        grants,
                        leadingSeconds,
                        loopLate),
                now);
    }

    /** Returns whether the pod's agent has reported lately. */
    public boolean hears(PodFact pod) {
        return agents.connection(pod.uid())
                .filter(stream -> stream.isHeardAt(now.nanos()))
                .isPresent();
    }

    /** Returns whether the pod's application has missed its check, but passes it with more time. */
    public boolean answersLate(PodFact pod) {
        return hears(pod) && agents.supervisors(pod.uid()).answersLate();
    }

    /** Returns whether the pod's command runs under a supervisor for the given group. */
    public boolean isSupervised(PodFact pod, String group) {
        return agents.supervisors(pod.uid()).supervise(pod, group);
    }

    /** Returns how recently the node's Lease was renewed. */
    public Lease lease(String node) {
        return facts.leases().freshness(node, now.nanos());
    }

    /** Returns the judge of peer probes, by which members test whether a pod answers them. */
    public ProbeJudge probes() {
        return new ProbeJudge(agents, now.nanos());
    }
}
