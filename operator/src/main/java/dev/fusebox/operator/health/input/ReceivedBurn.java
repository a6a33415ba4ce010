package dev.fusebox.operator.health.input;

import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Optional;

/**
 * One agent's report of a burn, with what the operator knows about its arrival. The operator uses these reports to
 * explain the failure, and to show how soon each member learnt of it.
 *
 * @param notifiedNanos when the agent notified its application, on the operator's monotonic clock. It is late by the
 *     time that the report was on its way, and empty if unknown
 * @param inHello whether the report came in the first message of a new connection, so that the agent was not connected
 *     to this operator at the burn
 */
public record ReceivedBurn(GroupReport report, Optional<Long> notifiedNanos, boolean inHello) {
    /**
     * Wraps a report that arrives now. Agents send the notification's age instead of its time, because clocks differ.
     * When an agent has restarted, it no longer knows that age and sends 0, so an age of 0 in the first message of a
     * connection leaves the time empty.
     */
    static ReceivedBurn of(GroupReport report, boolean inHello, long nowNanos) {
        long age = report.getToldAgeMilliseconds();
        return new ReceivedBurn(
                report, inHello && age == 0 ? Optional.empty() : ReportedValues.before(nowNanos, age), inHello);
    }

    /** Returns whether the reporter found itself cut off from the others. */
    public boolean isByIsolationOf(String reporter) {
        return report.getCause().getVerdict() == VerdictKind.ISOLATED
                && report.getCause().getSubjectsList().contains(reporter);
    }
}
