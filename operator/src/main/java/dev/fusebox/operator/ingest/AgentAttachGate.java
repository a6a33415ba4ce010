package dev.fusebox.operator.ingest;

import dev.fusebox.proto.v1.Refusal;
import java.util.Map;
import java.util.Optional;

/** Decides whether agents may attach now. Called on transport threads; must not block. */
public interface AgentAttachGate {
    /** Accepts every agent. */
    AgentAttachGate OPEN = Optional::empty;

    /** Returns the refusal to send to an agent; empty if it may attach. */
    Optional<Refusal> refusal();

    /**
     * Returns the agents that a job needs, by pod UID, each with {@code namespace/group}. The group is empty for a
     * command that still waits for one. May be empty until an agent has been refused at the limit. A returned map never
     * changes, and is returned again until there is a newer one.
     */
    default Map<String, String> neededAgents() {
        return Map.of();
    }

    /** Returns how many agents may be attached at once. */
    default int maxAgents() {
        return AgentGateway.MAX_AGENTS;
    }
}
