package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupRemoved;
import dev.fusebox.proto.v1.OperatorMessage;
import java.util.List;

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

    /** Returns the messages that tell a former member of the group that its pod is gone. */
    public static List<AgentPush> podGone(String uid, String group) {
        // The agent is in no epoch of the group any more, so any number does.
        GroupEpoch any = GroupEpoch.newBuilder().setGroup(group).setEpoch(1).build();
        OperatorMessage fact = PodFactReporter.end(uid, null).facts().getFirst().message(any);
        return List.of(new AgentPush(uid, fact), dismissal(uid, group, GroupRemoved.Reason.REASON_UNSPECIFIED));
    }
}
