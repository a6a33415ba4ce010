package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the deletion of a member's pod while the group's evaluation is put off. Only that pod's agent is told: it
 * announces the leave to its observers, which would otherwise take its end for a failure. The next evaluation tells all
 * members, before a roster without the pod.
 *
 * <p>All members are told without that wait if the group has an older agent. Not thread-safe.
 */
final class EarlyLeaves {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;

    /** The members that have begun to leave since the last evaluation. */
    private final Set<String> seen = new HashSet<>();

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

    /** Returns whether all members were told of that leave. */
    boolean isBroadcast(String uid) {
        return seen.contains(uid) && hasOlderAgent();
    }

    /** Forgets the leaves, because an evaluation has reported them. */
    void clear() {
        seen.clear();

        hasOlderAgent = Optional.empty();
    }
}
