package dev.fusebox.agent.wire;

import dev.fusebox.core.roster.MemberId;
import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.LossVote;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;
import dev.fusebox.proto.v1.Vote;
import dev.fusebox.proto.v1.Vouch;
import dev.fusebox.proto.v1.WitnessRequest;

/**
 * Sets the fields that an agent sends only because agents and operators of 0.6.0 read them. Those programs run beside
 * this one during an upgrade and after a rollback. Each method returns a builder for the rest of its message.
 */
public final class FieldsForLastRelease {
    private FieldsForLastRelease() {}

    /** Without these flags, an operator of 0.6.0 gives the agent no hard lease, readiness rule or advice. */
    public static AgentHello.Builder hello(AgentHello identity) {
        return identity.toBuilder()
                .setRosterDiffs(true)
                .setAcks(true)
                .setLeaveLists(true)
                .setDepartures(true)
                .setExitQuestions(true)
                .setReadinessAndRanks(true)
                .setHardLeases(true)
                .setRingSeeds(true)
                .setRunAdvice(true);
    }

    /** Without this flag, an operator of 0.6.0 adds a quarter of the timeout to the fence time. */
    public static SupervisorReport.Builder supervisorReport() {
        return SupervisorReport.newBuilder().setWholeSilence(true);
    }

    /** Without this flag, an operator of 0.6.0 waits for the report of a supervisor that has stepped aside. */
    public static SupervisorReports.Builder steppedAside() {
        return SupervisorReports.newBuilder().setEarlierRelease(true);
    }

    /** Without a weight, agents and operators of 0.6.0 do not count the vote. */
    static Vote.Builder vote() {
        return Vote.newBuilder().setWeight(1);
    }

    /** See {@link #vote}. */
    static LossVote.Builder lossVote() {
        return LossVote.newBuilder().setWeight(1);
    }

    /** Without its observer as the asker, an agent of 0.6.0 takes the vouch for a withdrawal. */
    static Vouch.Builder vouch(MemberId observer) {
        return Vouch.newBuilder().setAsker(observer.value());
    }

    /** Without this flag, a finished witness of 0.6.0 reports no last answer to the asker. */
    static WitnessRequest.Builder witnessRequest() {
        return WitnessRequest.newBuilder().setAsksFinished(true);
    }
}
