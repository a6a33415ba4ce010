package dev.fusebox.operator.hub;

import dev.fusebox.operator.health.GroupState;
import dev.fusebox.operator.health.RestoredStatus;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.StoredFence;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Remembers the groups that were deleted while their pods had commands under {@code fusebox-run}. Their agents are not
 * dismissed, so the commands run on as in an outage of the operator. A new group of the same name takes the epoch over
 * as a new leader does; see docs/develop/fence.md, "A deleted group". Not thread-safe.
 */
final class DeletedJobs {
    private static final int MAX_GROUPS = 10_000;

    /** By key. An entry outlasts the group's pods, because a pod that was deleted by force may still run. */
    private final Map<String, LastEpoch> lastEpochs = new BoundedMap<>(MAX_GROUPS);

    /** By key, the deleted groups that still have pods, and no successor. */
    private final Map<String, Orphans> orphans = new HashMap<>();

    private record LastEpoch(long number, Optional<StoredFence> fence) {}

    private record Orphans(Set<String> pods, List<AgentPush> dismissals) {}

    /** Records a deleted group with its pods, and holds their dismissals back. */
    void add(ManagedGroup group, Set<String> pods, List<AgentPush> dismissals) {
        String key = group.spec().key();
        // The record lacks what happens until a successor comes. So it also gets the group's own UID, which the
        // successor finds among no pods, and therefore waits as for a pod that was deleted by force.
        LastEpoch last = new LastEpoch(
                group.controller().epoch(),
                group.state()
                        .flatMap(GroupState::fence)
                        .map(fence -> fence.with(group.spec().uid())));
        // When a late reconciliation has added a deleted group again, that copy knows less than the entry.
        if (group.state().isPresent() || !lastEpochs.containsKey(key)) {
            lastEpochs.put(key, last);
        }
        orphans.put(key, new Orphans(new HashSet<>(pods), dismissals));
    }

    /**
     * Returns the status from which a new group of that name continues. While pods remain, their epoch counts as
     * forming, because only their agents know what has become of it.
     */
    Optional<RestoredStatus> inheritance(String key) {
        Fuse fuse = orphans.containsKey(key) ? Fuse.FORMING : Fuse.NONE;
        return Optional.ofNullable(lastEpochs.get(key))
                .filter(last -> last.number > 0)
                .map(last -> RestoredStatus.of(new EpochState(last.number, fuse), last.fence));
    }

    /** Returns the keys of the deleted groups that have left any of these pods. */
    List<String> having(Set<String> pods) {
        return orphans.entrySet().stream()
                .filter(entry -> !Collections.disjoint(pods, entry.getValue().pods))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Forgets the group's pods, and returns the dismissals that were held back for those that still exist. */
    List<AgentPush> release(String key) {
        Orphans left = orphans.remove(key);
        return left == null
                ? List.of()
                : left.dismissals.stream()
                        .filter(push -> left.pods.contains(push.uid()))
                        .toList();
    }

    /** Forgets the group's last epoch, and returns its number or 0. */
    long forgetEpoch(String key) {
        LastEpoch last = lastEpochs.remove(key);
        return last == null ? 0 : last.number;
    }

    void podGone(String uid) {
        orphans.values().removeIf(left -> left.pods.remove(uid) && left.pods.isEmpty());
    }

    void clear() {
        lastEpochs.clear();
        orphans.clear();
    }
}
