package dev.fusebox.agent.operator;

import dev.fusebox.agent.wire.RosterDiff;
import dev.fusebox.core.roster.Roster;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rosters of one stream from the operator: the last accepted one of each group, to which the next difference
 * applies, and the names of the groups that exceeded the {@link AgentLimits}. Not thread-safe.
 */
final class StreamRosters {
    private static final int MAX_REFUSED = 64;

    private final Map<String, Roster> bases = new HashMap<>();
    private final Set<String> refused = new TreeSet<>();
    private boolean shrunkSinceRefusal;

    /** Returns the whole roster; empty if the difference has no base, or does not fit it. */
    Optional<Roster> complete(RosterDiff diff) {
        if (!diff.removed().isEmpty()) {
            shrunk();
        }
        return Optional.ofNullable(bases.get(diff.changed().groupEpoch().group()))
                .flatMap(diff::applyTo);
    }

    /** Records an accepted roster. Returns whether that ends a refusal. */
    boolean accept(Roster roster) {
        Roster before = bases.put(roster.groupEpoch().group(), roster);
        if (before != null && roster.size() < before.size()) {
            shrunk();
        }
        return refused.remove(roster.groupEpoch().group());
    }

    /** Records a refusal. Returns whether it is a new one. */
    boolean refuse(String group) {
        if (bases.remove(group) != null) {
            shrunk();
        }
        return refused.size() < MAX_REFUSED && refused.add(group);
    }

    void remove(String group) {
        bases.remove(group);
        refused.remove(group);
        shrunk();
    }

    /** Returns whether the group was refused. If the list of those is full, any group without a base counts. */
    boolean isRefused(String group) {
        return refused.contains(group) || (refused.size() == MAX_REFUSED && !bases.containsKey(group));
    }

    List<String> refused() {
        return List.copyOf(refused);
    }

    /** Returns whether a refused group may fit now, because some group has lost members or was removed. */
    boolean mayHaveRoom() {
        return shrunkSinceRefusal && !refused.isEmpty();
    }

    private void shrunk() {
        shrunkSinceRefusal = !refused.isEmpty();
    }
}
