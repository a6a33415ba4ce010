package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reports the deletion of a member's pod while the group's evaluation is put off. Only that pod's agent is told: it
 * announces the leave to its observers, which would otherwise take its end for a failure. The next evaluation tells all
 * members, before a roster without the pod.
 *
 * <p>All members are told without that wait if the agent is away or does not confirm, or if the group has an older
 * agent. Not thread-safe.
 */
public final class EarlyLeaves {
    private final CurrentEpoch epoch;
    private final AgentStates agentStates;

    /** The members that have begun to leave since the last evaluation, and those of them that all were told of. */
    private final Set<String> seen = new HashSet<>();

    private final Set<String> broadcast = new HashSet<>();

    /** The members whose agents have yet to confirm, and those of them that were told before the last tick. */
    private final Set<String> unconfirmed = new LinkedHashSet<>();

    private Set<String> dueAtTick = Set.of();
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
        if (!agentStates.isAttached(uid) || hasOlderAgent()) {
            return tellAll(List.of(uid));
        }
        unconfirmed.add(uid);
        return List.of(new AgentPush(uid, PodFactReporter.leave(uid).message(epoch.groupEpoch())));
    }

    private boolean hasOlderAgent() {
        if (hasOlderAgent.isEmpty()) {
            hasOlderAgent = Optional.of(epoch.members().uids().stream().anyMatch(agentStates::predatesLeaveLists));
        }
        return hasOlderAgent.get();
    }

    /** Records that the agent announces its leave. */
    public void confirmed(String uid) {
        unconfirmed.remove(uid);
    }

    /** Returns the messages that are due because the agent's stream has closed. */
    public List<AgentPush> detached(String uid) {
        return unconfirmed.contains(uid) ? tellAll(List.of(uid)) : List.of();
    }

    /** Returns the messages about the members whose agents have not confirmed for a whole tick. */
    public List<AgentPush> tick() {
        if (unconfirmed.isEmpty()) {
            return List.of();
        }
        List<AgentPush> pushes =
                tellAll(unconfirmed.stream().filter(dueAtTick::contains).toList());
        dueAtTick = Set.copyOf(unconfirmed);
        return pushes;
    }

    private List<AgentPush> tellAll(List<String> uids) {
        uids.forEach(unconfirmed::remove);
        broadcast.addAll(uids);
        return FactBroadcast.in(epoch, agentStates).ofLeaves(uids);
    }

    /** Returns whether all members were told of that leave. */
    boolean isBroadcast(String uid) {
        return broadcast.contains(uid);
    }

    /** Forgets the leaves, because an evaluation has reported them. */
    void clear() {
        seen.clear();
        broadcast.clear();
        unconfirmed.clear();
        dueAtTick = Set.of();
        hasOlderAgent = Optional.empty();
    }
}
