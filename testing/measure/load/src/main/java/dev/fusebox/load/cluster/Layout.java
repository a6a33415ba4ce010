package dev.fusebox.load.cluster;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The numbers and names of the simulated objects.
 *
 * @param groups the number of groups
 * @param groupSize the members of each group
 * @param namespaces the number of namespaces over which groups are spread
 * @param nodes the number of nodes over which pods are spread
 */
public record Layout(int groups, int groupSize, int namespaces, int nodes) {
    static final int ZONES = 3;
    private static final int PODS_PER_NODE = 8;

    /** Validates the numbers. */
    public Layout {
        if (groups < 1 || groupSize < 2 || namespaces < 1 || namespaces > groups) {
            throw new IllegalArgumentException(
                    "at least one group, two members in each, and no more namespaces than groups");
        }
    }

    /** A layout with enough nodes that no two members of a group share one. */
    public Layout(int groups, int groupSize, int namespaces) {
        this(groups, groupSize, namespaces, Math.max(groupSize, Math.ceilDiv(groups * groupSize, PODS_PER_NODE)));
    }

    /** All agents. */
    public int agents() {
        return groups * groupSize;
    }

    public List<String> namespaceNames() {
        return IntStream.range(0, namespaces).mapToObj(n -> "swarm-" + n).toList();
    }

    public String namespace(int group) {
        return "swarm-" + group % namespaces;
    }

    public String group(int group) {
        return "g" + group;
    }

    /** {@code namespace/name}. */
    public String key(int group) {
        return namespace(group) + "/" + group(group);
    }

    public String pod(int group, int member) {
        return group(group) + "-" + member;
    }

    public String node(int node) {
        return "swarm-node-" + node;
    }

    public String nodeOf(int group, int member) {
        return node((group * groupSize + member) % nodes());
    }

    /** Returns the nodes of one of the three zones. */
    public Set<String> zone(int zone) {
        return IntStream.range(0, nodes())
                .filter(n -> n % ZONES == zone % ZONES)
                .mapToObj(this::node)
                .collect(Collectors.toSet());
    }
}
