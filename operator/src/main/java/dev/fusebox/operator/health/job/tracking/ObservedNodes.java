package dev.fusebox.operator.health.job.tracking;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.ClusterFacts;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.health.job.pace.Room;
import dev.fusebox.operator.health.job.recovery.Nodes;
import dev.fusebox.operator.rules.Lease;
import java.util.Collection;
import java.util.Optional;
import java.util.function.Function;

/**
 * Gives the rules for a job's recovery their view of the cluster's nodes and node Leases, by which they tell a dead
 * node from a failed pod. It answers from the operator's watches, at one monotonic time.
 */
record ObservedNodes(ClusterFacts facts, Function<String, NodeState> states, long nowNanos) implements Nodes {
    @Override
    public Collection<NodeFact> all() {
        return facts.nodes();
    }

    @Override
    public Optional<NodeFact> named(String name) {
        return facts.node(name);
    }

    @Override
    public NodeState state(String name) {
        return states.apply(name);
    }

    @Override
    public boolean hasSpareFor(PodFact pod, RemediationPolicy policy) {
        return new Room(facts, policy).hasSpareFor(pod);
    }

    @Override
    public Lease lease(String name) {
        return facts.leases().freshness(name, nowNanos);
    }
}
