package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the planned deletion of a member's pod, a leave, from looking like a failure. Normally the operator tells all
 * members of it in its next pass over the group (evaluation). While many pods of a large group change, that pass is put
 * off to save work, and the pod could stop before its peers know why.
 *
 * <p>So the pod's own Fusebox agent is told of the deletion at once. It announces its leave to the members that watch
 * it, which would otherwise take its end for a failure. The next evaluation tells all members, before it sends them a
 * member list without the pod. When an agent of the group is too old to accept one message for several leaves, all
 * members are told at once instead. Not thread-safe.
 */
final class EarlyLeaves {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;

    /** The members that have begun to leave since the last evaluation. */
    private final Set<String> seen = new HashSet<>();

    /** Cached until the next evaluation, because the answer takes a look at every member. */
    private Optional<Boolean> hasOlderAgent = Optional.empty();

    EarlyLeaves(CurrentEpoch epoch, AgentStates agentStates) {
        this.epoch = epoch;
        this.agentStates = agentStates;
    }

    /** Returns the messages about a member whose pod is being deleted; none if it was reported already. */
    List<AgentPush> begin(String uid) {
        if (!seen.add(uid)) {
            return List.of();
        }
        if (hasOlderAgent()) {
            return FactBroadcast.in(epoch, agentStates).of(List.of(PodEnd.leave(uid)));
        }
        return List.of(new AgentPush(uid, PodEnd.leave(uid).message(epoch.groupEpoch())));
    }

    private boolean hasOlderAgent() {
        if (hasOlderAgent.isEmpty()) {
            hasOlderAgent = Optional.of(epoch.members().uids().stream().anyMatch(agentStates::predatesLeaveLists));
        }
        return hasOlderAgent.get();
    }

    /** Returns whether all members were already told of the pod's leave, so that the evaluation need not repeat it. */
    boolean isBroadcast(String uid) {
        return seen.contains(uid) && hasOlderAgent();
    }

    /** Forgets the leaves, because an evaluation has reported them. */
    void clear() {
        seen.clear();

        hasOlderAgent = Optional.empty();
    }
}
