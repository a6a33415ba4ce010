package dev.fusebox.core.fuse;

/** What led to a signal or verdict. docs/reference/agent-api.md explains the values. */
public enum Trigger {
    NONE,
    REQUESTED,
    HANG,
    COMMAND_FAILED,
    COMMAND_LOST_PEER,
    AGENT_LOST,
    JOINED,
    DEPARTS,
    OTHER_DEPARTS,
    MEMBERS_CHANGED,
    PROCESS_ENDED,
    UNHEALTHY,
    POD_REMOVED
}
