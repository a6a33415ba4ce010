package dev.fusebox.operator.ingest;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.Collectors;

/**
 * Chooses the agents that make room when the operator is at its limit, so that one namespace cannot keep another's job
 * from starting. Only an agent that a job needs gets another's place: first that of an idle agent, and then one of a
 * namespace that holds more than half of all places. The order is computed once, in O(n log n), because thousands of
 * refused agents may ask each second. Pure, and not thread-safe.
 */
final class Displacement {
    private final Map<String, String> needed;
    private final Queue<String> idle;

    /** The agents of the largest namespace beyond its half, group by group, so that the fewest jobs lose any. */
    private final Queue<String> surplus = new ArrayDeque<>();

    /**
     * Plans for the agents that are attached now.
     *
     * @param needed as {@link AgentAttachGate#neededAgents} returns it
     */
    Displacement(Collection<String> attached, Map<String, String> needed, int limit) {
        List<String> uids = List.copyOf(attached);
        this.needed = needed;
        this.idle =
                uids.stream().filter(uid -> !needed.containsKey(uid)).collect(Collectors.toCollection(ArrayDeque::new));
        uids.stream().filter(needed::containsKey).collect(Collectors.groupingBy(this::namespaceOf)).values().stream()
                .max(Comparator.comparingInt(List::size))
                .ifPresent(largest -> largest.stream()
                        .sorted(Comparator.comparing(this::groupOf))
                        .limit(Math.max(0, largest.size() - (limit + 1) / 2))
                        .forEach(surplus::add));
    }

    /** Returns the next agent that must leave for this one; empty if this one must wait. */
    Optional<String> nextFor(String uid) {
        if (!needed.containsKey(uid)) {
            return Optional.empty();
        }
        if (!idle.isEmpty()) {
            return Optional.of(idle.remove());
        }
        return surplus.isEmpty() || namespaceOf(surplus.element()).equals(namespaceOf(uid))
                ? Optional.empty()
                : Optional.of(surplus.remove());
    }

    private String groupOf(String uid) {
        return needed.getOrDefault(uid, "/");
    }

    private String namespaceOf(String uid) {
        return groupOf(uid).substring(0, groupOf(uid).indexOf('/'));
    }
}
