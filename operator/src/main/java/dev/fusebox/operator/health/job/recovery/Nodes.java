package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.rules.Lease;
import java.util.Collection;
import java.util.Optional;

/**
 * What Kubernetes says about the cluster's nodes, as far as the {@link RecoveryTable} needs it to decide whether a
 * job's pod must be replaced or moved. It only reads.
 */
public interface Nodes {
    /** Returns all nodes; none if the operator does not watch them. */
    Collection<NodeFact> all();

    Optional<NodeFact> named(String name);

    NodeState state(String name);

    /** Returns whether another open node of the pod's pool seems to be free for its successor. */
    boolean hasSpareFor(PodFact pod, RemediationPolicy policy);

    /** Returns how lately the node's kubelet has renewed its Lease. */
    Lease lease(String name);
}
