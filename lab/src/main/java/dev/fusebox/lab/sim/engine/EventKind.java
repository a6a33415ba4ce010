package dev.fusebox.lab.sim.engine;

/** What can happen in a simulated world. Target and other are members' numbers; the number's meaning stands with each. */
public enum EventKind {
    /** A member's next deadline; number: its start. */
    TIMER,
    /** A member's process gets a processor; number: its start. */
    WAKE,
    /** A message reaches target from other; number: the connection. */
    MESSAGE,
    /** The first segment of a lost stretch is sent again from target to other; number: the connection. */
    RETRANSMISSION,
    /** Other wants a stream with target; number: the connection. */
    CONNECT,
    /** Other's process has a stream with target; number: the connection. */
    CONNECTED,
    /** Target tries to connect to other again, or gives up; number: the connection. */
    CONNECT_RETRY,
    /** Other ended, or does not know, that connection with target; number: the connection. */
    RESET,
    /** Other's host took target's connection, and its process has not answered on it; number: the connection. */
    HOST_ACCEPTED,
    /** Other wants to connect to target, for a probe; number: the call. */
    PROBE_CONNECT,
    /** Other's host took target's connection for a probe; number: the call. */
    PROBE_ACCEPTED,
    /** Target's connection for its question to other stands; number: the call. */
    PROBE_SETTLED,
    /** A probe of other's on a path of its own reaches target; number: the call. */
    PROBE,
    /** Its answer reaches target from other; number: the call. */
    PROBE_ANSWER,
    /** Other's host refused target's probe; number: the call. */
    PROBE_REFUSED,
    /** Target tries to connect to other again for a probe, or gives up; number: the call. */
    PROBE_RETRY,
    /** A lost part of a probe is sent again from target to other; number: the call. */
    SEGMENT_RETRY,
    /** A fault begins, ends or turns; target: which; number: the step. */
    FAULT,
    /** A member starts; number: 1 if it keeps its state. */
    START,
    /** A member that left is gone. */
    GONE,
    /** The operator hears from a member. */
    REPORT,
    /** A member hears from the operator. */
    ORDER,
    /** The operator looks again. */
    OPERATOR
}
