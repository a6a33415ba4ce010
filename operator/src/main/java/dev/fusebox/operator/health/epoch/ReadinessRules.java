package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.roster.GroupSpec;
import dev.fusebox.operator.roster.PodFact;
import dev.fusebox.operator.roster.WrappedCommand;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReadinessRule;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells the agent of each selected pod what the group asks of its readiness probe, in every phase of the group. A group
 * that asks nothing says so too, because a probe may fail until its pod has a group. Not thread-safe.
 */
final class ReadinessRules {
    private final AgentStates agentStates;

    /** By pod UID: the size that the agent got on its current stream. */
    private final Map<String, Integer> sent = new HashMap<>();

    ReadinessRules(AgentStates agentStates) {
        this.agentStates = agentStates;
    }

    void reattached(String uid) {
        sent.remove(uid);
    }

    /** Returns the rules that are due. A pod that terminates keeps its rule, so it does not become ready again. */
    List<AgentPush> update(GroupSpec spec, GroupPods pods, int saving) {
        List<String> unselected = sent.keySet().stream()
                .filter(uid -> {
                    PodFact pod = pods.byUid().get(uid);
                    return pod == null || !spec.selects(pod);
                })
                .toList();
        List<AgentPush> due = new ArrayList<>(withdraw(spec.key(), unselected));
        // A member whose pod terminates is still in the roster, but must not keep its group ready.
        int fullSize = spec.groupReadiness() ? Math.min(GroupSpec.MAX_MEMBERS, spec.minMembers() + saving) : 0;
        for (PodFact pod : pods.selected()) {
            String uid = pod.uid();
            if (sent.getOrDefault(uid, -1) != fullSize
                    && agentStates.isAttached(uid)
                    && agentStates.knowsReadinessAndRanks(uid)) {
                sent.put(uid, fullSize);
                ReadinessRule.Builder rule =
                        ReadinessRule.newBuilder().setGroup(spec.key()).setFullSize(fullSize);
                pod.command().wrapped().flatMap(WrappedCommand::readinessProbe).ifPresent(rule::setServerProbe);
                due.add(push(uid, rule));
            }
        }
        return due;
    }

    /** Returns the withdrawals for a deleted group. */
    List<AgentPush> withdrawAll(String group) {
        return withdraw(group, List.copyOf(sent.keySet()));
    }

    private List<AgentPush> withdraw(String group, Collection<String> uids) {
        uids.forEach(sent::remove);
        return uids.stream()
                .filter(agentStates::isAttached)
                .map(uid -> push(uid, ReadinessRule.newBuilder().setGroup(group)))
                .toList();
    }

    private static AgentPush push(String uid, ReadinessRule.Builder rule) {
        return new AgentPush(
                uid, OperatorMessage.newBuilder().setReadiness(rule).build());
    }
}
