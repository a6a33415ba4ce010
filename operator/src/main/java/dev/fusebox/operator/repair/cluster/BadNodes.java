package dev.fusebox.operator.repair.cluster;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.rules.BadNodeMark;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/**
 * An index of the nodes that Fusebox has tainted as bad. A bad node looks healthy to Kubernetes, but a job's pods kept
 * failing on it. The index is rebuilt from the Nodes' taints and annotations each time that the operator looks for
 * repairs to make. So it needs no storage, and replicas of the operator that do not lead have it too.
 */
public final class BadNodes {
    private volatile Map<String, BadNodeMark> marks = Map.of();

    public void update(Collection<NodeFact> nodes) {
        Map<String, BadNodeMark> found = new TreeMap<>();
        nodes.stream()
                .filter(NodeFact::tainted)
                .forEach(node -> BadNodeMark.of(node).ifPresent(mark -> found.put(node.name(), mark)));
        marks = found;
    }

    /** Returns, by node name, for which group, why and since when each node is tainted. Safe from any thread. */
    public Map<String, BadNodeMark> marks() {
        return marks;
    }
}
