package dev.fusebox.operator.ingest;

import java.util.Locale;

/** Why an agent's message was dropped. Each reason is counted. */
public enum DropReason {
    /** The message could not be decoded, or a field is out of range. */
    MALFORMED,
    /** Of a kind, or about a state, that only a newer operator knows. */
    UNSUPPORTED,
    /** Longer than 64 KiB. */
    OVERSIZED,
    /** The first message of a stream did not state or did not prove the agent's identity. */
    STRANGER,
    /** The agent exceeded its rate limit. */
    TOO_FAST,
    /** Too many agents, or the inbox is full. */
    NO_ROOM,
    /** About a group that does not exist. */
    UNKNOWN_GROUP,
    /** About a group that the agent's pod does not belong to. */
    FOREIGN_GROUP,
    /** About an epoch that the operator never began. */
    WRONG_EPOCH,
    /** About an epoch older than the agent's current one. */
    STALE,
    /** From an agent in quarantine. */
    QUARANTINED;

    /** Returns the name used in metrics and refusals. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the points that count towards {@link AgentQuarantine#LIMIT}; 0 if a correct agent can cause this drop. */
    double weight() {
        return switch (this) {
            case MALFORMED, OVERSIZED, UNKNOWN_GROUP, FOREIGN_GROUP, WRONG_EPOCH -> 1;
            case TOO_FAST -> 0.01;
            case UNSUPPORTED, STRANGER, NO_ROOM, STALE, QUARANTINED -> 0;
        };
    }
}
