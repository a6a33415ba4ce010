package dev.fusebox.operator.repair;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.rules.BadNodeMark;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;

/** The nodes that are held as bad. Followers keep this too. */
final class BadNodes {
    private volatile Map<String, BadNodeMark> marks = Map.of();

    void update(Collection<NodeFact> nodes) {
        Map<String, BadNodeMark> found = new TreeMap<>();
        nodes.stream().filter(NodeFact::tainted).forEach(node -> BadNodeMark.of(node)
                .ifPresent(mark -> found.put(node.name(), mark)));
        marks = found;
    }

    /** Returns the current marks by node. From any thread. */
    Map<String, BadNodeMark> marks() {
        return marks;
    }
}
