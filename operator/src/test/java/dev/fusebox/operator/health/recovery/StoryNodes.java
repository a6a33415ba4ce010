package dev.fusebox.operator.health.recovery;

import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.roster.ConditionStatus;
import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Lease;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The nodes of a story: x, y and z with one pod each, and the spare node w. */
final class StoryNodes implements Nodes {
    static final String CONDITION = "GpuFault=True";

    final Set<String> names = new TreeSet<>(Set.of("w", "x", "y", "z"));
    final Set<String> cordoned = new HashSet<>();
    final Set<String> controlPlane = new HashSet<>();
    final Set<String> withCondition = new HashSet<>();
    final Set<String> poweredOff = new HashSet<>();
    final Map<String, Lease> leases = new HashMap<>();
    final Map<String, BadNodeMark> tainted = new TreeMap<>();

    @Override
    public Collection<NodeFact> all() {
        return names.stream().flatMap(name -> named(name).stream()).toList();
    }

    @Override
    public Optional<NodeFact> named(String name) {
        return Optional.of(new NodeFact(
                        name,
                        name,
                        "",
                        lease(name).isStale() ? ConditionStatus.UNKNOWN : ConditionStatus.TRUE,
                        controlPlane.contains(name),
                        false,
                        false,
                        cordoned.contains(name),
                        tainted.containsKey(name),
                        "",
                        "",
                        withCondition.contains(name) ? Set.of(CONDITION) : Set.of(),
                        NodeFact.Closure.NONE))
                .filter(node -> names.contains(name));
    }

    @Override
    public NodeState state(String name) {
        if (lease(name).isStale()) {
            return poweredOff.contains(name) ? NodeState.OFF : NodeState.SILENT;
        }
        return names.contains(name) ? NodeState.READY : NodeState.NOT_READY;
    }

    @Override
    public Lease lease(String name) {
        return leases.getOrDefault(name, names.contains(name) ? Lease.FRESH : Lease.UNKNOWN);
    }
}
