package dev.fusebox.operator.repair;

import dev.fusebox.operator.facts.NodeFact;
import dev.fusebox.operator.facts.NodeRecord;
import dev.fusebox.operator.facts.NodeStanding.Avoidance;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.Moment;
import dev.fusebox.operator.repair.cluster.ClusterView;
import dev.fusebox.operator.rules.Grants;
import dev.fusebox.operator.rules.NodeQuota;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps the {@linkplain NodeRecord records of nodes} up to date, and decides which nodes are avoided. An avoided node
 * has a PreferNoSchedule taint, so that the scheduler takes it last, because a pod is about to leave it, or has left
 * it and it is not known to be repaired.
 *
 * <p>Each review works out what all nodes should have, and returns a write for those that differ. Only the events that
 * are not yet written are kept here, so a new leader of the operator loses at most those. Not thread-safe.
 */
final class NodeRecords {
    private static final int MAX_EVENTS = 4_096;

    /**
     * A review reads all nodes. When it has found nothing to write, the next waits this long, unless an event comes or
     * a node is reopened.
     */
    private static final int REST_SECONDS = 5;

    /** The events that have yet to be written. */
    private final Map<Event, Boolean> unwritten = new BoundedMap<>(MAX_EVENTS);

    /**
     * The events that were written. A job tells of a failure until it runs again, and that must not restore a record
     * that a person has cleared.
     */
    private final Map<Event, Boolean> written = new BoundedMap<>(MAX_EVENTS);

    private final Map<String, Retry> retries = new HashMap<>();

    /** When the last review ran, if it found nothing to write. */
    private Optional<Long> settledNanos = Optional.empty();

    /** The nodes that were closed as bad at that review. */
    private Set<String> closed = Set.of();

    /** Something that belongs in a node's record. {@code group} is a FailureGroup's {@code namespace/name}. */
    record Event(String node, Instant at, NodeRecord.What what, String group) {}

    /** A group's wish to avoid a node, which needs no record. An urgent one comes first in the quota, and another last. */
    record Wish(String group, boolean urgent) {
        private NodeRecord.Entry asEntry(NodeRecord record, Instant now) {
            return record.reasonToAvoid()
                    .filter(_ -> !urgent)
                    .orElseGet(
                            () -> new NodeRecord.Entry(urgent ? now : Instant.EPOCH, NodeRecord.What.SLOW, group, ""));
        }
    }

    void add(Event event) {
        if (!written.containsKey(event)) {
            unwritten.put(event, true);
        }
    }

    /**
     * Returns the writes that are due. Those that make no node avoided come first, so that the quota holds in between.
     *
     * @param withdrawals by group, the time from which its entries are wrong, because its program was the cause
     * @param suspected the wishes to avoid a node while a pod leaves it, by node
     */
    List<Task.WriteRecord> review(
            ClusterView cluster, Grants grants, Map<String, Instant> withdrawals, Map<String, Wish> suspected) {
        Moment now = cluster.now();
        if (unwritten.isEmpty()
                && closed.equals(cluster.bad().marks().keySet())
                && settledNanos
                        .filter(at -> now.secondsSince(at) < REST_SECONDS)
                        .isPresent()) {
            return List.of();
        }
        unwritten
                .keySet()
                .removeIf(event -> cluster.facts()
                        .node(event.node)
                        .filter(node -> !node.excluded())
                        .isEmpty());
        Map<String, List<Event>> events = unwritten.keySet().stream().collect(Collectors.groupingBy(Event::node));
        Map<NodeFact, NodeRecord> wanted = new LinkedHashMap<>();
        for (NodeFact node : cluster.facts().nodes()) {
            if (hasTraces(node) || events.containsKey(node.name()) || suspected.containsKey(node.name())) {
                wanted.put(node, wanted(node, events.getOrDefault(node.name(), List.of()), withdrawals, now.wall()));
            }
        }
        Map<NodeFact, String> avoided = avoided(wanted, suspected, cluster, grants);
        List<Task.WriteRecord> writes = new ArrayList<>();
        wanted.forEach((node, record) -> {
            Optional<String> avoidedFor = Optional.ofNullable(avoided.get(node));
            boolean differs = !record.equals(node.record())
                    || !node.standing().recordIsStored()
                    || node.standing().avoidance() != (avoidedFor.isPresent() ? Avoidance.AVOIDED : Avoidance.NONE);
            if (differs) {
                writes.add(new Task.WriteRecord(node, record, avoidedFor));
            } else {
                // The watch shows the node's events in its record, or they change nothing there.
                markWritten(events.getOrDefault(node.name(), List.of()));
            }
        });
        retries.keySet()
                .retainAll(writes.stream().map(write -> write.node().name()).toList());
        written.keySet().removeIf(event -> event.at.isBefore(now.wall().minus(NodeRecord.FAILURE_MEMORY)));
        settledNanos = Optional.of(now.nanos()).filter(_ -> writes.isEmpty());
        closed = cluster.bad().marks().keySet();
        return writes.stream()
                .filter(write ->
                        retries.getOrDefault(write.node().name(), new Retry()).isDue(now.nanos()))
                .sorted(Comparator.comparing(write -> write.avoidedFor().isPresent()))
                .toList();
    }

    /**
     * Records an attempt at a write, so that another one waits for its back-off, and for the watch. The events of a
     * write that is done count as written, because a person may remove the record before a review has seen it.
     */
    void ended(Task.WriteRecord task, Result result, Moment now) {
        String node = task.node().name();
        retries.computeIfAbsent(node, name -> new Retry()).attempted(now.nanos());
        if (result.equals(Result.DONE)) {
            markWritten(unwritten.keySet().stream()
                    .filter(event -> event.node.equals(node)
                            && task.record()
                                    .with(event.at, event.what, event.group)
                                    .equals(task.record()))
                    .toList());
        }
    }

    private void markWritten(List<Event> events) {
        events.forEach(event -> written.put(event, unwritten.remove(event)));
    }

    private static boolean hasTraces(NodeFact node) {
        return !node.record().entries().isEmpty()
                || !node.standing().recordIsStored()
                || node.standing().avoidance() != Avoidance.NONE;
    }

    /** While Fusebox holds a node, its record only grows, because the release depends on it. */
    private static NodeRecord wanted(NodeFact node, List<Event> events, Map<String, Instant> withdrawals, Instant now) {
        boolean held = !node.marker().isEmpty();
        NodeRecord record = held ? node.record() : node.record().current(now);
        if (node.standing().avoidance() == Avoidance.CLEARED) {
            record = record.cleared();
        }
        for (Event event : events) {
            record = record.with(event.at, event.what, event.group);
        }
        if (held) {
            return record;
        }
        for (Map.Entry<String, Instant> wrong : withdrawals.entrySet()) {
            record = record.without(wrong.getKey(), wrong.getValue());
        }
        return record.current(now);
    }

    /**
     * Returns the nodes to avoid, each with the group whose pod has left it. When the quota is too small for all, those
     * that were left last get it, because they are the least likely to be repaired. A closed node needs no such taint.
     * A namespace without a grant may belong to another installation of Fusebox, so its nodes keep the taint, but get
     * none.
     */
    private static Map<NodeFact, String> avoided(
            Map<NodeFact, NodeRecord> records, Map<String, Wish> suspected, ClusterView cluster, Grants grants) {
        Collection<NodeFact> all = cluster.facts().nodes();
        List<Map.Entry<NodeFact, NodeRecord.Entry>> left = records.entrySet().stream()
                .filter(node -> mayAvoid(node.getKey()))
                .flatMap(node -> Optional.ofNullable(suspected.get(node.getKey().name()))
                        .map(wish -> wish.asEntry(node.getValue(), cluster.now().wall()))
                        .or(node.getValue()::reasonToAvoid)
                        .map(entry -> Map.entry(node.getKey(), entry))
                        .stream())
                .filter(node -> grants.avoidsBadNodes()
                        && (grants.keepsRecordsOf(node.getValue().namespace())
                                || node.getKey().standing().avoidance() == Avoidance.AVOIDED))
                .sorted(Comparator.comparing((Map.Entry<NodeFact, NodeRecord.Entry> node) ->
                                node.getValue().at())
                        .reversed()
                        .thenComparing(node -> node.getKey().name()))
                .toList();
        Map<String, NodeQuota> quotas = new HashMap<>();
        Map<String, List<String>> holders = new HashMap<>();
        Map<NodeFact, String> avoided = new HashMap<>();
        for (Map.Entry<NodeFact, NodeRecord.Entry> node : left) {
            String pool = node.getKey().standing().pool();
            List<String> taken = holders.computeIfAbsent(pool, first -> new ArrayList<>());
            if (quotas.computeIfAbsent(pool, first -> NodeQuota.of(pool, all))
                    .allows(node.getValue().namespace(), taken)) {
                taken.add(node.getValue().namespace());
                avoided.put(node.getKey(), node.getValue().group());
            }
        }
        return avoided;
    }

    private static boolean mayAvoid(NodeFact node) {
        return node.marker().isEmpty()
                && !node.tainted()
                && !node.unschedulable()
                && node.closure() == NodeFact.Closure.NONE
                && !node.excluded()
                && !node.controlPlane();
    }
}
