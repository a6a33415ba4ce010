package dev.fusebox.operator.history;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.model.Moment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums what failures have cost while this replica led. The sums of all replicas add up: a leader counts only what it
 * has stored in a group's status, and its successor only what it does not find there. Time is an argument. Not
 * thread-safe, except for {@link #byNamespace} and {@link #byNode}.
 */
public final class FailureHistory {
    private record Tracked(String uid, String namespace, GroupCosts costs) {}

    private final Map<String, Tracked> groups = new HashMap<>();
    private final CostTable namespaces = new CostTable();
    private final CostTable nodes = new CostTable();

    /** Begins to track a group from its stored status, unless it is tracked already. */
    public void groupRead(GroupSpec spec, RestoredStatus stored, Moment now) {
        Tracked known = groups.get(spec.key());
        if (known == null || !known.uid().equals(spec.uid())) {
            groupDeleted(spec.key(), now);
            groups.put(spec.key(), new Tracked(spec.uid(), spec.namespace(), new GroupCosts(stored)));
        }
    }

    /**
     * Records the result of an evaluation.
     *
     * @param pods the group's pods, including those that have ended
     * @param stored whether the API server has the group's current epoch and fuse
     */
    public void evaluated(GroupState state, List<PodFact> pods, boolean stored, Moment now) {
        Tracked group = groups.get(state.key());
        if (group == null) {
            return;
        }
        // Prometheus sees the first failure as an increase only if the series was there before, at zero.
        namespaces.add(group.namespace(), Cost.NONE, now.nanos());
        pods.stream()
                .map(PodFact::node)
                .filter(node -> !node.isEmpty())
                .forEach(node -> nodes.add(node, Cost.NONE, now.nanos()));
        group.costs().observe(state, pods, now.nanos());
        if (stored && now.leading()) {
            add(group, group.costs().drainSettled(now.nanos()), now);
        }
    }

    /** Counts what the group has left, and forgets it. */
    public void groupDeleted(String key, Moment now) {
        Tracked group = groups.remove(key);
        if (group != null) {
            add(group, group.costs().close(now), now);
        }
    }

    /** Forgets all groups, because another leader may count for them. The sums stay. */
    public void roleChanged() {
        groups.clear();
    }

    /** Returns the sums of each namespace that has, or recently had, a group. */
    public Map<String, Cost> byNamespace() {
        return namespaces.sums();
    }

    /** Returns the sums of the failures that began on each node. */
    public Map<String, Cost> byNode() {
        return nodes.sums();
    }

    private void add(Tracked group, List<GroupCosts.Charge> charges, Moment now) {
        for (GroupCosts.Charge charge : charges) {
            namespaces.add(group.namespace(), charge.cost(), now.nanos());
            for (String node : charge.nodes()) {
                nodes.add(node, charge.cost().sharedBy(charge.nodes().size()), now.nanos());
            }
        }
    }
}
