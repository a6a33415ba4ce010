package dev.fusebox.operator.health;

import dev.fusebox.proto.v1.OperatorMessage;

/**
 * A message to send to one agent.
 *
 * @param uid the agent's pod
 */
public record AgentPush(String uid, OperatorMessage message) {}
