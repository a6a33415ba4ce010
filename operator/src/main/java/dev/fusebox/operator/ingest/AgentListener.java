package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.AgentMessage;

/** Receives agents' messages. Called on transport threads, one call at a time per agent. A call may wait briefly for room, which slows the agents down. */
public interface AgentListener {
    /**
     * Handles a new stream; the hello carries the agent's state.
     *
     * @return false on overload; the agent is then disconnected, and sends its whole state when it reattaches
     */
    boolean attached(AgentHello hello);

    /**
     * Handles a message after the hello.
     *
     * @return false on overload, as for {@link #attached}
     */
    boolean onMessage(String uid, AgentMessage message);

    /** Handles a closed stream. Not called for a stream that a newer one replaced. */
    void detached(String uid);

    /** Handles an agent that was refused because {@code limit} agents are attached. */
    void refusedAtLimit(String uid, int limit);
}
