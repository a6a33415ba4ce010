package dev.fusebox.core.member;

import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.hang.Diagnosis;
import dev.fusebox.core.hang.Sample;
import dev.fusebox.core.message.Message;
import dev.fusebox.core.message.OutageStance;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;

/** An event that a member processes. */
public sealed interface Input {
    /** The time returned by {@link Member#nextDeadlineNanos()} was reached. */
    record TimerFired() implements Input {}

    /** A message arrived on the stream with that peer. */
    record Received(MemberId from, Message message) implements Input {}

    /** A message could not be decoded. It is only counted. */
    record Malformed(MemberId from) implements Input {}

    /** A stream with the peer was opened, replacing any earlier one. */
    record StreamOpened(MemberId peer) implements Input {}

    /** The stream with that peer broke, or could not be opened. */
    record StreamClosed(MemberId peer) implements Input {}

    /** A probe of this member arrived on its own connection. The answer carries the same token. */
    record FreshProbeReceived(long callToken, Message.ProbeQuery query) implements Input {}

    /** The subject answered a probe on a new connection. */
    record FreshProbeAnswered(MemberId subject, Message.ProbeReply reply) implements Input {}

    /** The subject's host refused or reset the connection of a probe. */
    record FreshProbeRefused(MemberId subject, long nonce) implements Input {}

    /** The subject's host accepted the connection of a probe: the host is up, whatever the state of the process. */
    record FreshProbeAccepted(MemberId subject, long nonce) implements Input {}

    /** A probe was not sent because of a local limit, so the missing answer says nothing about the subject. */
    record FreshProbeNotSent(MemberId subject, long nonce) implements Input {}

    /**
     * A roster arrived from the operator or a file.
     *
     * @param needsAllRanks whether this pod runs a command that cannot go on without a member
     */
    record RosterReceived(Roster roster, boolean needsAllRanks) implements Input {
        /** Creates the input for a pod without such a command. */
        public RosterReceived(Roster roster) {
            this(roster, false);
        }
    }

    /** This member was removed from the group, or the group was deleted. Not a failure. */
    record GroupRemoved(String group, RemovalReason reason) implements Input {
        /** Creates a removal without a reason. */
        public GroupRemoved(String group) {
            this(group, RemovalReason.UNKNOWN);
        }
    }

    /** The operator or a later roster says that this epoch of the group, and all before it, are over. */
    record EpochEnded(String group, long epoch, String reason) implements Input {}

    /** The operator reports what only Kubernetes knows. */
    record FactReported(GroupEpoch groupEpoch, MemberId subject, Fact fact, String detail) implements Input {
        /** The facts that the operator reports. */
        public enum Fact {
            POD_LEFT,
            /** The pod has left, and the job needs its rank. */
            POD_DEPARTED,
            POD_GONE,
            POD_FAILED,
            CONTAINER_RESTARTED,
            NODE_GONE
        }
    }

    /** The agent sampled the application's connections and step. */
    record ApplicationSampled(Sample sample) implements Input {}

    /**
     * The agent has gained or lost its operator, which alone begins the next epoch. A roster file sends none of these.
     */
    record OperatorReached(boolean reached) implements Input {}

    /** The application's supervisor found out what it hangs in. */
    record HangDiagnosed(Diagnosis diagnosis) implements Input {}

    /** The hard lease needs a new contact. The pod's commands hold one of that length, or 0. */
    record ContactWanted(GroupEpoch groupEpoch, int heldMilliseconds) implements Input {}

    /** No operator has heard of the epoch's end from this member, which asks whether the same holds for the others. */
    record RollCalled(GroupEpoch groupEpoch, OutageStance own) implements Input {}

    /** The agent is about to send its state to an operator. */
    record OperatorMayHear() implements Input {}

    /** The application burns the fuse of a group. */
    record Signalled(String group, Trigger trigger, String reason) implements Input {}

    /** The application has ended, and no leave can explain that any more. */
    record ApplicationEnded() implements Input {}

    /** The application's health check failed. This is a failure unless a leave follows at once. */
    record ApplicationFailing(String reason) implements Input {}

    /** The application opened a lifeline, or its health check passes again. */
    record ApplicationHealthy() implements Input {}

    /** The application announced a leave. Its failures are ignored until {@link ApplicationReturned}. */
    record ApplicationLeaving(String reason) implements Input {}

    /** The application has started again. Ends an {@link ApplicationLeaving}, but never a {@link Leaving}. */
    record ApplicationReturned() implements Input {}

    /** The pod is terminating as planned. This leave is final. */
    record Leaving(String reason) implements Input {}

    /** This agent restarts because of a burn. Its silence is a failure only in epochs that are not burnt. */
    record Restarting(String reason) implements Input {}

    /** This agent was asked to terminate without a leave. */
    record Terminating() implements Input {}
}
