package dev.fusebox.operator.health.model;

import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;

/**
 * A message that the operator wants to send to one agent, the Fusebox container in a pod. The classes that decide
 * return these instead of sending, so that they do no I/O.
 *
 * @param uid the UID of the agent's pod
 */
public record AgentPush(String uid, OperatorMessage message) {
    /** Returns the message that tells the agent that it is no longer in the group. */
    public static AgentPush dismissal(String uid, String group, GroupRemoved.Reason reason) {
        return new AgentPush(
                uid,
                OperatorMessage.newBuilder()
                        .setGroupRemoved(
                                GroupRemoved.newBuilder().setGroup(group).setReason(reason))
                        .build());
    }
}
