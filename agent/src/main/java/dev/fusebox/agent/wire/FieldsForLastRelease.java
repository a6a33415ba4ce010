package dev.fusebox.agent.wire;

import dev.fusebox.proto.v1.AgentHello;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReports;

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
}
