package dev.fusebox.operator.health.job.recovery;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.RemediationPolicy;
import dev.fusebox.operator.health.input.NodeState;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.Lease;
import java.time.Instant;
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
    static final String OTHER_TAINT = "other=true";

    final Set<String> names = new TreeSet<>(Set.of("w", "x", "y", "z"));
    final Set<String> cordoned = new HashSet<>();
    final Set<String> avoided = new HashSet<>();
    final Set<String> controlPlane = new HashSet<>();
    final Set<String> excluded = new HashSet<>();
    final Set<String> withCondition = new HashSet<>();
    final Set<String> poweredOff = new HashSet<>();
    final Map<String, Lease> leases = new HashMap<>();
    final Map<String, BadNodeMark> tainted = new TreeMap<>();
    final Set<String> condemned = new HashSet<>();
    final Set<String> withUnknownTaint = new HashSet<>();
    final Map<String, String> pools = new HashMap<>();
    final Map<String, NodeRecord> records = new TreeMap<>();

    NodeRecord record(String name) {
        return records.getOrDefault(name, NodeRecord.EMPTY);
    }

    void note(String name, Instant at, NodeRecord.What what, String group) {
        records.put(name, record(name).with(at, what, group));
    }

    private Set<String> otherTaints(String name) {
        return condemned.contains(name) || withUnknownTaint.contains(name) ? Set.of(OTHER_TAINT) : Set.of();
    }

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
                        excluded.contains(name),
                        false,
                        cordoned.contains(name),
                        tainted.containsKey(name),
                        "",
                        new NodeStanding(
                                pools.getOrDefault(name, ""),
                                Map.of(),
                                otherTaints(name),
                                record(name),
                                true,
                                avoided.contains(name) ? NodeStanding.Avoidance.AVOIDED : NodeStanding.Avoidance.NONE),
                        withCondition.contains(name) ? Set.of(CONDITION) : Set.of(),
                        condemned.contains(name) ? NodeFact.Closure.CLOSED : NodeFact.Closure.NONE))
                .filter(node -> names.contains(name));
    }

    @Override
    public NodeState state(String name) {
        if (lease(name).isStale()) {
            return poweredOff.contains(name) ? NodeState.OFF : NodeState.SILENT;
        }
        return names.contains(name) ? NodeState.READY : NodeState.NOT_READY;
    }

    /** Only w is free. */
    @Override
    public boolean hasSpareFor(PodFact pod, RemediationPolicy policy) {
        return named("w").filter(NodeFact::takesPods).isPresent();
    }

    @Override
    public Lease lease(String name) {
        return leases.getOrDefault(name, names.contains(name) ? Lease.FRESH : Lease.UNKNOWN);
    }
}
