package dev.fusebox.operator.health.epoch;

import dev.fusebox.operator.facts.GroupSpec;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.WrappedCommand;
import dev.fusebox.operator.health.input.AgentStates;
import dev.fusebox.operator.health.input.GroupPods;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReadinessRule;
import dev.fusebox.proto.v1.ReadinessRule.Basis;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets a group keep its pods unready until enough of them run together. Each agent serves a readiness probe, and this
 * class sends the agent its rule: the number of members that must be running together, without a failure, for the probe
 * to pass. The number is 0 if the group's spec does not ask for this. For a server without fusebox-run, the rule's basis
 * tells the agent to wait for no epoch, and to count only faults of the servers.
 *
 * <p>Rules are sent whether or not the group is running. The rule 0 is sent too, because an agent may fail its
 * readiness probe until it has heard from a group. Not thread-safe.
 */
final class ReadinessRules {
    private final AgentStates agentStates;

    /** By pod UID, the rule that the agent got on its current connection. */
    private final Map<String, Sent> sent = new HashMap<>();

    private record Sent(int fullSize, Basis basis) {}

    ReadinessRules(AgentStates agentStates) {
        this.agentStates = agentStates;
    }

    void reattached(String uid) {
        sent.remove(uid);
    }

    /**
     * Returns the rules that are due. When a pod is gone, or the selector no longer matches it, its rule is withdrawn.
     * A pod that only terminates keeps its rule, so that it does not become ready again.
     *
     * @param saving the number of members whose pods terminate while the job's process in them still runs, to save its
     *     work
     */
    List<AgentPush> update(GroupSpec spec, GroupPods pods, int saving) {
        List<String> unselected = sent.keySet().stream()
                .filter(uid -> {
                    PodFact pod = pods.byUid().get(uid);
                    return pod == null || !spec.selects(pod);
                })
                .toList();
        List<AgentPush> due = new ArrayList<>(withdraw(spec.key(), unselected));
        // Agents still count those terminating members. The required number is raised by as many, because otherwise
        // they would keep the group ready.
        int fullSize = spec.groupReadiness() ? Math.min(GroupSpec.MAX_MEMBERS, spec.minMembers() + saving) : 0;
        for (PodFact pod : pods.selected()) {
            String uid = pod.uid();
            Sent wanted = new Sent(fullSize, basis(spec, pod));
            if (!wanted.equals(sent.get(uid)) && agentStates.isAttached(uid)) {
                sent.put(uid, wanted);
                ReadinessRule.Builder rule = ReadinessRule.newBuilder()
                        .setGroup(spec.key())
                        .setFullSize(fullSize)
                        .setBasis(wanted.basis());
                // When Fusebox restarts a server inside its container, the kubelet keeps the last success of the
                // server's own probe for a while. So the agent is told of that probe, and can repeat it.
                pod.command().wrapped().flatMap(WrappedCommand::readinessProbe).ifPresent(rule::setServerProbe);
                due.add(push(uid, rule));
            }
        }
        return due;
    }

    private static Basis basis(GroupSpec spec, PodFact pod) {
        if (!spec.groupReadiness() || !spec.readinessByConnections()) {
            return Basis.FUSE;
        }
        return pod.command().supervised() ? Basis.FUSE_AND_CONNECTIONS : Basis.CONNECTIONS;
    }

    /** Returns the messages that withdraw the rule of a deleted group from all agents. */
    List<AgentPush> withdrawAll(String group) {
        return withdraw(group, List.copyOf(sent.keySet()));
    }

    /** Returns messages without a number, which tell the agents that the group no longer selects their pods. */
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
