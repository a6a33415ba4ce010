package dev.fusebox.lab.sim.engine;

/** The kinds of simulator event. Target and other are member indexes; each kind states what its number means. */
public enum EventKind {
    /** A member's deadline is due; number: the member's start count. */
    TIMER,
    /** A member's process gets the CPU; number: the member's start count. */
    WAKE,
    /** A message reaches target from other; number: the connection. */
    MESSAGE,
    /** Target retransmits the first lost segment to other; number: the connection. */
    RETRANSMISSION,
    /** Other's connection request reaches target; number: the connection. */
    CONNECT,
    /** Other's process accepted target's stream; number: the connection. */
    CONNECTED,
    /** Target tries to connect to other again, or gives up; number: the connection. */
    CONNECT_RETRY,
    /** Other closed, or does not know, its connection with target; number: the connection. */
    RESET,
    /** Other's host accepted target's connection, but the process has not answered yet; number: the connection. */
    HOST_ACCEPTED,
    /** Other's connection request for a probe reaches target; number: the call. */
    PROBE_CONNECT,
    /** Other's host accepted target's probe connection; number: the call. */
    PROBE_ACCEPTED,
    /** Target's connection for its probe query to other is ready; number: the call. */
    PROBE_SETTLED,
    /** Other's probe query reaches target on a separate connection; number: the call. */
    PROBE,
    /** Other's probe reply reaches target; number: the call. */
    PROBE_ANSWER,
    /** Other's host refused target's probe; number: the call. */
    PROBE_REFUSED,
    /** Target tries to connect to other again for a probe, or gives up; number: the call. */
    PROBE_RETRY,
    /** A lost part of a probe is sent again from target to other; number: the call. */
    SEGMENT_RETRY,
    /** A fault begins, ends or toggles; target: the fault's index; number: the step. */
    FAULT,
    /** A member starts for the first time. */
    START,
    /** The pod of a member that left disappears. */
    GONE,
    /** An agent's message reaches the operator, or an agent tries to attach again. */
    REPORT,
    /** The operator's message reaches an agent. */
    ORDER,
    /** The operator's timer fires. */
    OPERATOR,
    /** A member's agent samples its application. */
    SAMPLE,
    /** A task of {@code Hosts} is due; content: the task. */
    TASK
}
