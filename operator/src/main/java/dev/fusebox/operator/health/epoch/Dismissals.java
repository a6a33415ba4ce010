package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.BoundedMap;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved.Reason;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a pod's agent that it is no longer in a group, because the pod terminates or has ended, the selector no longer
 * matches it, or a group without commands was deleted. Agents watch their peers without the operator, so an agent keeps a group until
 * it gets this message, a dismissal.
 *
 * <p>The class tracks every agent that may still hold the group, from any of the group's epochs. When a dismissed agent
 * reconnects and names the group again, the dismissal is repeated. A live pod that the selector matches is never
 * dismissed, even if the current epoch leaves it out, because it may join later. Not thread-safe; time is an argument.
 */
public final class Dismissals {
    /**
     * The most deleted pods that are remembered. When the agent of such a pod reconnects, it is dismissed again at
     * once. A forgotten pod counts as unknown, so its agent is dismissed only after a wait.
     */
    private static final int MAX_DELETED = 128;

    private final AgentStates agentStates;

    /** The agents that may still regard themselves as in the group, and the state of their pods at the last update. */
    private final Map<String, PodState> holders = new TreeMap<>();

    /** Since when each agent has named the group although its pod is unknown to the group. */
    private final Map<String, Long> unknownSinceNanos = new TreeMap<>();

    private final Set<String> deleted = Collections.newSetFromMap(new BoundedMap<>(MAX_DELETED));

    private enum PodState {
        SELECTED,
        NOT_SELECTED,
        ENDING,
        DELETED
    }

    Dismissals(AgentStates agentStates) {
        this.agentStates = agentStates;
    }

    /** Records that an agent has connected and named the group, which shows that no dismissal has reached it. */
    private void attached(String uid, boolean podKnown, long nowNanos) {
        if (podKnown || holders.containsKey(uid) || deleted.contains(uid)) {
            // A dismissal is sent when the state changes from the recorded one. So recording SELECTED makes the next
            // update repeat the dismissal, unless the pod really is selected.
            holders.put(uid, PodState.SELECTED);
        } else {
            unknownSinceNanos.putIfAbsent(uid, nowNanos);
        }
    }

    /**
     * Returns the messages that are due. When a pod has ended, its agent is first told how, so that it knows whether
     * the removal is planned.
     *
     * @param members the members of the current epoch; a terminating one keeps the group, so that it can still learn of
     *     a failure
     * @param late whether the pods may be out of date because of an outage of the API server
     */
    List<AgentPush> update(
            GroupSpec spec,
            GroupEpoch groupEpoch,
            Set<String> members,
            Map<String, PodFact> pods,
            boolean late,
            long nowNanos) {
        List<AgentPush> pushes = new ArrayList<>();
        agentStates.drainArrivals(spec.key()).forEach(uid -> attached(uid, pods.containsKey(uid), nowNanos));
        members.stream().filter(pods::containsKey).forEach(uid -> holders.putIfAbsent(uid, PodState.SELECTED));
        // When an agent names the group but its pod is unknown, the dismissal waits for as long as a watch may need to
        // reconnect, because the pod may exist and only be missing from the operator's cache.
        for (String uid : Set.copyOf(unknownSinceNanos.keySet())) {
            if (pods.containsKey(uid)) {
                unknownSinceNanos.remove(uid);
                holders.put(uid, PodState.SELECTED);
            } else if (!late
                    && nowNanos - unknownSinceNanos.getOrDefault(uid, nowNanos)
                            >= PersistedEpoch.WATCH_RECONNECT_NANOS) {
                unknownSinceNanos.remove(uid);
                pushes.add(AgentPush.dismissal(uid, spec.key(), Reason.REASON_UNSPECIFIED));
            }
        }
        for (String uid : List.copyOf(holders.keySet())) {
            PodFact pod = pods.get(uid);
            PodState now = state(spec, pod, members.contains(uid));
            if (holders.put(uid, now) == now || now == PodState.SELECTED) {
                continue;
            }
            if (now != PodState.NOT_SELECTED) {
                PodEnd.of(uid, pod).facts().forEach(fact -> pushes.add(new AgentPush(uid, fact.message(groupEpoch))));
            }
            Reason reason = now == PodState.NOT_SELECTED ? Reason.NOT_SELECTED : Reason.REASON_UNSPECIFIED;
            pushes.add(AgentPush.dismissal(uid, spec.key(), reason));
            if (now == PodState.DELETED) {
                holders.remove(uid);
                deleted.add(uid);
            }
        }
        return pushes;
    }

    /** Returns the dismissals for a deleted group. */
    List<AgentPush> all(String group) {
        return Stream.concat(holders.keySet().stream(), unknownSinceNanos.keySet().stream())
                .map(uid -> AgentPush.dismissal(uid, group, Reason.GROUP_DELETED))
                .toList();
    }

    private static PodState state(GroupSpec spec, @Nullable PodFact pod, boolean member) {
        if (pod == null) {
            return PodState.DELETED;
        }
        if (!pod.live() && !member) {
            return PodState.ENDING;
        }
        return spec.selects(pod) ? PodState.SELECTED : PodState.NOT_SELECTED;
    }

    /**
     * Returns the messages that tell a member of a deleted group that its pod is gone.
     *
     * @param epoch the one that its agent reports; 0 if it is in none any more, so that any number does
     */
    public static List<AgentPush> podGone(String uid, String group, long epoch) {
        GroupEpoch last = GroupEpoch.newBuilder()
                .setGroup(group)
                .setEpoch(Math.max(1, epoch))
                .build();
        OperatorMessage fact = PodEnd.of(uid, null).facts().getFirst().message(last);
        return List.of(new AgentPush(uid, fact), AgentPush.dismissal(uid, group, Reason.REASON_UNSPECIFIED));
    }
}
