package dev.fusebox.operator.repair;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.OrderResult;
import dev.fusebox.proto.v1.RestartOrder;

/**
 * Lets the repair worker restart a pod in place. The operator does not ask the API server for that. It sends an order
 * to the pod's agent, which then exits with a code that makes the kubelet restart all of the pod's containers on the
 * same node.
 */
public interface Orders {
    /** How long {@link #restart} waits for the agent's answer. */
    int WAIT_SECONDS = 4;

    /** The most characters of a reason. Agents refuse an order with a longer one, so it is cut. */
    int MAX_REASON = 256;

    /**
     * Orders a pod's agent to restart the pod's containers, and blocks until it answers.
     *
     * @param id identifies the repair, so that the agent obeys a repeated order only once
     * @param reason why the pod is restarted, as text for people
     * @return the agent's answer, or {@code OUTCOME_UNSPECIFIED} if none came within {@link #WAIT_SECONDS}
     */
    OrderResult.Outcome restart(String podUid, String id, String reason);

    /** Returns the message that carries an order. */
    static AgentPush message(String podUid, String id, String reason) {
        RestartOrder.Builder order = RestartOrder.newBuilder()
                .setId(id)
                .setMember(podUid)
                .setReason(reason.substring(0, Math.min(MAX_REASON, reason.length())));
        return new AgentPush(
                podUid, OperatorMessage.newBuilder().setRestart(order).build());
    }
}
