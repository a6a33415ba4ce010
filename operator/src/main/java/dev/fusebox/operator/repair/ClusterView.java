package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.ProbeJudge;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.Lease;
import dev.fusebox.operator.rules.Limits;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The cluster at one review, computed once for all groups.
 *
 * @param answering the nodes with a stale Lease on which a member still answers its peers or the operator
 */
record ClusterView(
        ClusterFacts facts,
        AgentStates agents,
        Set<String> stale,
        Set<String> answering,
        BadNodes bad,
        Limits.Cluster figures,
        Moment now) {

    static ClusterView of(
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
    boolean hears(PodFact pod) {
        return agents.connection(pod.uid())
                .filter(stream -> stream.isHeardAt(now.nanos()))
                .isPresent();
    }

    boolean isSupervised(PodFact pod, String group) {
        return agents.supervisors(pod.uid()).supervise(pod, group);
    }

    Lease lease(String node) {
        return facts.leases().freshness(node, now.nanos());
    }

    ProbeJudge probes() {
        return new ProbeJudge(agents, now.nanos());
    }
}
