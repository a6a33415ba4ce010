package dev.fusebox.operator.repair;

import dev.fusebox.operator.roster.NodeFact;
import dev.fusebox.operator.rules.BadNodeMark;
import dev.fusebox.operator.rules.RemovalId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The nodes that are held as bad, and those that lately were. Followers keep this too. Not thread-safe. */
final class BadNodes {
    private static final Duration MEMORY = Duration.ofDays(1);

    private record Seen(BadNodeMark mark, Instant at) {}

    private final Map<String, Seen> lastSeen = new HashMap<>();
    private volatile Map<String, BadNodeMark> marks = Map.of();

    void update(Collection<NodeFact> nodes, Instant now) {
        Map<String, BadNodeMark> found = new TreeMap<>();
        nodes.stream().filter(NodeFact::tainted).forEach(node -> BadNodeMark.of(node)
                .ifPresent(mark -> found.put(node.name(), mark)));
        found.forEach((name, mark) -> lastSeen.put(name, new Seen(mark, now)));
        lastSeen.values().removeIf(seen -> seen.at().plus(MEMORY).isBefore(now));
        marks = found;
    }

    /** Returns the current marks by node. From any thread. */
    Map<String, BadNodeMark> marks() {
        return marks;
    }

    /** Returns, by node, the moves for which that group holds nodes. */
    Map<String, RemovalId> movesOf(String group) {
        return marks.entrySet().stream()
                .filter(held -> held.getValue().group().equals(group))
                .collect(Collectors.toMap(
                        Map.Entry::getKey, held -> held.getValue().move()));
    }

    boolean hasSeen(String node, long epoch, String rank) {
        return lastSeen.get(node) instanceof Seen seen
                && seen.mark().move().epoch() == epoch
                && seen.mark().move().rank().equals(rank);
    }
}
