package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.model.AgentPush;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Keeps the planned deletion of a member's pod, a leave, from looking like a failure. Normally the operator tells all
 * members of it in its next pass over the group (evaluation). While many pods of a large group change, that pass is put
 * off to save work, and the pod could stop before its peers know why.
 *
 * <p>So the pod's own agent is told of the deletion at once. It announces its leave to the members that watch it, which
 * would otherwise take its end for a failure. The next evaluation tells all members, before it sends them a member list
 * without the pod. Not thread-safe.
 */
final class EarlyLeaves {
    private final CurrentEpoch epoch;

    /** The members that have begun to leave since the last evaluation. */
    private final Set<String> seen = new HashSet<>();

    EarlyLeaves(CurrentEpoch epoch) {
        this.epoch = epoch;
    }

    /** Returns the messages about a member whose pod is being deleted; none if it was reported already. */
    List<AgentPush> begin(String uid) {
        if (!seen.add(uid)) {
            return List.of();
        }
        return List.of(new AgentPush(uid, PodEnd.leave(uid).message(epoch.groupEpoch())));
    }

    /** Forgets the leaves, because an evaluation has reported them. */
    void clear() {
        seen.clear();
    }
}
