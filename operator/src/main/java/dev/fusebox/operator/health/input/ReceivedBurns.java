package dev.fusebox.operator.health.input;

import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.proto.v1.GroupEpoch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One agent's reports of the latest burns in each of its groups. The operator reads only those of a group's current
 * epoch and of its newest incident. Older ones are dropped, because otherwise each failure of a long job would take
 * memory for each of its members. Not thread-safe.
 */
final class ReceivedBurns {
    /** This leaves room for burns after the newest incident that were no failures, such as that of a suspension. */
    private static final int MAX_PER_GROUP = 4;

    private static final int MAX_IN_ALL = 128;

    private final Map<GroupEpoch, ReceivedBurn> byEpoch = new BoundedMap<>(MAX_IN_ALL);

    /** Stores the report, unless the agent has already reported the burn of that epoch. */
    void add(ReceivedBurn burn) {
        GroupEpoch burnt = burn.report().getGroupEpoch();
        byEpoch.putIfAbsent(burnt, burn);
        List<GroupEpoch> old = byEpoch.keySet().stream()
                .filter(epoch -> epoch.getGroup().equals(burnt.getGroup()))
                .sorted(Comparator.comparingLong(GroupEpoch::getEpoch).reversed())
                .skip(MAX_PER_GROUP)
                .toList();
        old.forEach(byEpoch::remove);
    }

    Optional<ReceivedBurn> of(GroupEpoch epoch) {
        return Optional.ofNullable(byEpoch.get(epoch));
    }

    void forget(String group) {
        byEpoch.keySet().removeIf(epoch -> epoch.getGroup().equals(group));
    }
}
