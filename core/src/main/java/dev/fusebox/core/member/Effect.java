package dev.fusebox.core.member;

import dev.fusebox.core.message.Evidence;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.roster.MemberId;

/**
 * An action requested by a member. Effects run one at a time, in order; {@link Persist} is durable before the next
 * effect begins.
 */
public sealed interface Effect {
    /** Send on the stream with that peer; dropped and counted if there is none. */
    record Send(MemberId to, Message message) implements Effect {}

    /**
     * Send a probe on a new connection. Results in {@link Input.FreshProbeAnswered}, {@link Input.FreshProbeRefused},
     * or no input on timeout. {@link Input.FreshProbeAccepted} comes first if the subject's host accepts the
     * connection.
     */
    record SendFreshProbe(String address, Message.ProbeQuery query, long timeoutNanos) implements Effect {}

    /**
     * Send a connect probe: check whether the subject's host accepts a connection, without sending data, so that the
     * subject's process needs no CPU. Results in {@link Input.FreshProbeAccepted}, {@link Input.FreshProbeRefused}, or
     * no input on timeout.
     */
    record ConnectProbe(String address, MemberId subject, long nonce, long timeoutNanos) implements Effect {}

    /** Answer a probe that arrived on its own connection. */
    record AnswerFreshProbe(long callToken, Message.ProbeReply reply) implements Effect {}

    /** Open a stream; ends in {@link Input.StreamOpened} or {@link Input.StreamClosed}. */
    record Dial(MemberId peer, String address) implements Effect {}

    /** Drop the stream with that peer, without a {@link Input.StreamClosed}. */
    record Drop(MemberId peer) implements Effect {}

    /** Write this state to disk, replacing the previous state. */
    record Persist(PersistedState state) implements Effect {}

    /** Notify the local application and the operator. */
    record Notify(Notice notice) implements Effect {}

    /** Pass this member's own statement to the operator. */
    record Report(Evidence evidence) implements Effect {}

    /** Increment a counter. */
    record Count(MetricCounter counter) implements Effect {}
}
