package dev.fusebox.operator.health.barrier;

import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.SupervisorReport;

/**
 * How long after its agent last heard its peers a supervisor has killed its command.
 *
 * @param hidesSilence whether an agent is of release 0.3.0, which reports a quarter of the timeout as no silence
 */
record FenceTime(long reportedNanos, long graceNanos, boolean hidesSilence) {
    static final FenceTime NONE = new FenceTime(0, 0, false);

    /** Returns the time for a pod whose supervisor may not have reported a timeout. */
    static FenceTime of(Detection detection, long graceNanos) {
        long timeoutMillis = Math.max(
                detection.getUnresponsiveTimeoutMilliseconds(),
                detection.getTimeoutMilliseconds() + detection.getSuspicionTimeoutMilliseconds());
        return new FenceTime(timeoutMillis * 1_000_000L + graceNanos, graceNanos, false);
    }

    /** Returns a time that also covers the command of this supervisor. */
    FenceTime with(SupervisorReport report) {
        long grace = Math.max(graceNanos, report.getGraceMilliseconds() * 1_000_000L);
        long reported = Math.max(reportedNanos, report.getFenceMilliseconds() * 1_000_000L);
        return new FenceTime(Math.max(reported, grace), grace, hidesSilence || !report.getWholeSilence());
    }

    long timeoutNanos() {
        return reportedNanos - graceNanos;
    }

    long nanos() {
        return reportedNanos + (hidesSilence ? timeoutNanos() / 4 : 0);
    }
}
