package dev.fusebox.agent.count;

/** Why the agent dropped something, in addition to the reasons in {@link dev.fusebox.core.member.MetricCounter}. */
public enum DropReason {
    /** A message for a peer without a stream. */
    NO_STREAM,
    /** A message over the limit; its stream was reset. */
    OVERSIZED,
    /** Too many probes, outgoing or incoming. */
    PROBE_LIMIT,
    /** Too many streams or handshakes from unidentified peers, or a stream without a Hello in time. */
    UNIDENTIFIED,
    /** A peer's address that is not an IP address and a port. */
    ADDRESS,
    /** An incoming or outgoing connection with a rejected certificate. */
    CERTIFICATE,
    /** A malformed message from the operator. */
    OPERATOR_MALFORMED,
    /** A subscriber of the local API that did not read. */
    SLOW_SUBSCRIBER,
    /** Log lines or files for which the disk was too slow. */
    CHORES
}
