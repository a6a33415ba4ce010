package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.proto.v1.RestartOrder;

/** Orders to agents. */
public interface Orders {
    /** How long an order waits for its answer. */
    int WAIT_SECONDS = 4;

    /** Agents refuse a longer reason. */
    int MAX_REASON = 256;

    /** Tells that pod's agent to restart its containers, and waits for its word, a few seconds at the most: unspecified if none came. */
    OrderResult.Outcome restart(String podUid, String id, long leaderEpoch, String reason);

    /** Returns the message that carries an order. */
    static AgentPush message(String podUid, String id, long leaderEpoch, String reason) {
        RestartOrder.Builder order = RestartOrder.newBuilder()
                .setId(id)
                .setMember(podUid)
                .setLeaderEpoch(leaderEpoch)
                .setReason(reason.substring(0, Math.min(MAX_REASON, reason.length())));
        return new AgentPush(
                podUid, OperatorMessage.newBuilder().setRestart(order).build());
    }
}
