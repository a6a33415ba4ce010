package dev.fusebox.operator.health.model;

import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;

/**
 * A message to send to one agent.
 *
 * @param uid the agent's pod
 */
public record AgentPush(String uid, OperatorMessage message) {
    /** Returns the message that removes the agent from the group. */
    public static AgentPush dismissal(String uid, String group, GroupRemoved.Reason reason) {
        return new AgentPush(
                uid,
                OperatorMessage.newBuilder()
                        .setGroupRemoved(
                                GroupRemoved.newBuilder().setGroup(group).setReason(reason))
                        .build());
    }
}
