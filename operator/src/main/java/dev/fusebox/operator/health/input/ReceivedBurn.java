package dev.fusebox.operator.health.input;

import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.Optional;

/**
 * An agent's report of a burn.
 *
 * @param notifiedNanos when the agent notified its application, on the operator's monotonic clock; late by the time
 *     that the report was on its way
 * @param inHello whether the agent was not attached at the burn
 */
public record ReceivedBurn(GroupReport report, Optional<Long> notifiedNanos, boolean inHello) {
    /** Creates a burn from a report that arrives now. The hello of a restarted agent has no age, and so no time. */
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
