package dev.fusebox.core.fuse;

/** What led to a signal or verdict. docs/reference/agent-api.md shows the comments of the values. */
public enum Trigger {
    /** The cause has no trigger. */
    NONE,
    /** An application asked for the burn. */
    REQUESTED,
    /** The job made no progress. */
    HANG,
    /** A command under {@code fusebox-run} failed, or a server ended. */
    COMMAND_FAILED,
    /** A command under {@code fusebox-run} failed with the signs of a lost peer. */
    COMMAND_LOST_PEER,
    /** {@code fusebox-run} ended its command, because the lease had expired. */
    AGENT_LOST,
    /** A member under {@code fusebox-run} joined late, or came back after a leave. */
    JOINED,
    /** The subject is told to end or is taken out of the group, and the job needs its rank or saves first. */
    DEPARTS,
    /** The subject saw another member go, and all members save. */
    OTHER_DEPARTS,
    /** The ranks may have changed before a command started, or a command that had stepped aside has ended. */
    MEMBERS_CHANGED,
    /** A lifeline closed, or a container restarted. */
    PROCESS_ENDED,
    /** An application check failed, or the agent alone was terminated. */
    UNHEALTHY,
    /** The pod has failed or is gone, or its node was deleted. */
    POD_REMOVED
}
