package dev.fusebox.operator.health;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.roster.PodFact;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the watches said last about pods, nodes and node Leases: the channels that are not ours. A pod's zone is filled in from its node.
 * Not thread-safe.
 */
public final class ClusterFacts {
    private final Map<String, PodFact> pods = new LinkedHashMap<>();
    private final Map<String, NodeFact> nodes = new HashMap<>();
    private final Set<String> gone = new HashSet<>();
    private final NodeLeaseTracker leases = new NodeLeaseTracker();

    /** A pod is there, or changed; whether that is news. */
    public boolean pod(PodFact pod) {
        PodFact placed = placed(pod);
        return !placed.equals(pods.put(pod.uid(), placed));
    }

    /** A pod object is gone; what it was. */
    public Optional<PodFact> podGone(String uid) {
        Optional<PodFact> was = Optional.ofNullable(pods.remove(uid));
        was.map(PodFact::node)
                .filter(gone::contains)
                .filter(node -> podsOn(node).isEmpty())
                .ifPresent(gone::remove);
        return was;
    }

    /** The pod with that UID. */
    public Optional<PodFact> pod(String uid) {
        return Optional.ofNullable(pods.get(uid));
    }

    /** All pods of a namespace. */
    public List<PodFact> podsIn(String namespace) {
        return pods.values().stream()
                .filter(pod -> pod.namespace().equals(namespace))
                .toList();
    }

    /**
     * A node is there, or changed.
     *
     * @return namespaces with pods on it, if it changed
     */
    public Set<String> node(NodeFact node) {
        gone.remove(node.name());
        NodeFact before = nodes.put(node.name(), node);
        if (node.equals(before)) {
            return Set.of();
        }
        List<PodFact> on = podsOn(node.name());
        on.stream().filter(p -> !p.zone().equals(node.zone())).forEach(this::pod);
        return on.stream().map(PodFact::namespace).collect(Collectors.toSet());
    }

    /**
     * A node object was deleted.
     *
     * @return namespaces with pods on it
     */
    public Set<String> nodeGone(String name) {
        nodes.remove(name);
        leases.onDelete(name);
        List<PodFact> on = podsOn(name);
        if (!on.isEmpty()) {
            gone.add(name);
        }
        return on.stream().map(PodFact::namespace).collect(Collectors.toSet());
    }

    /** The node of that name. */
    public Optional<NodeFact> node(String name) {
        return Optional.ofNullable(nodes.get(name));
    }

    /** All nodes; not to be kept. */
    public Collection<NodeFact> nodes() {
        return nodes.values();
    }

    /** Nodes that were seen to be deleted, have not come back, and still have pods; not to be kept. */
    public Set<String> nodesGone() {
        return Collections.unmodifiableSet(gone);
    }

    /** The node Leases as their watch tells of them. */
    public NodeLeaseTracker leases() {
        return leases;
    }

    private PodFact placed(PodFact pod) {
        return node(pod.node()).map(n -> pod.withZone(n.zone())).orElse(pod);
    }

    private List<PodFact> podsOn(String node) {
        return pods.values().stream().filter(pod -> pod.node().equals(node)).toList();
    }
}
