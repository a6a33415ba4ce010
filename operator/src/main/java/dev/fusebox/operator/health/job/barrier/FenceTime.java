package dev.fusebox.operator.health.job.barrier;

import dev.fusebox.core.cut.LongestTimeout;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.SupervisorReport;

/**
 * The longest time for which a job's process can run on in a pod that has lost contact with its peers. The pod needs a
 * detection timeout to notice the loss. Its supervisor then sends SIGTERM, and SIGKILL after its option
 * {@code --grace}. The operator waits for this time, the fence time, before it restarts the job without the pod, so
 * that old and new processes never run together.
 *
 * @param nanos the time from the last contact to SIGKILL: the longest detection timeout plus the longest grace
 *     among the group's pods
 * @param graceNanos the longest grace alone
 */
record FenceTime(long nanos, long graceNanos) {
    static final FenceTime NONE = new FenceTime(0, 0);

    /** Computes the time from the group's settings, for a pod whose supervisor may not have reported one. */
    static FenceTime of(Detection detection, long graceNanos) {
        long timeoutNanos = LongestTimeout.nanos(
                detection.getHeartbeatIntervalMilliseconds(),
                detection.getTimeoutMilliseconds(),
                detection.getSuspicionTimeoutMilliseconds(),
                detection.getUnresponsiveTimeoutMilliseconds(),
                detection.getRefusedTimeoutMilliseconds());
        return new FenceTime(timeoutNanos + graceNanos, graceNanos);
    }

    /** Returns a time that also covers the command of this supervisor. */
    FenceTime with(SupervisorReport report) {
        long grace = Math.max(graceNanos, report.getGraceMilliseconds() * 1_000_000L);
        long reported = Math.max(nanos, report.getFenceMilliseconds() * 1_000_000L);
        return new FenceTime(Math.max(reported, grace), grace);
    }

    /**
     * Returns a time that also covers the leases which this roster gives to the supervisors that have reported. When a
     * new leader has not learnt an epoch's settings from its agents, it sends those of the spec, which a user or an
     * upgrade can have lengthened. A pod can then be cut off before it has reported its longer lease.
     */
    FenceTime with(Roster sent) {
        return nanos == 0 || sent.getFate() == Fate.NONE
                ? this
                : new FenceTime(Math.max(nanos, of(sent.getDetection(), graceNanos).nanos), graceNanos);
    }

    /** Returns the part of the time in which the pod has not yet noticed that it is cut off. */
    long timeoutNanos() {
        return nanos - graceNanos;
    }
}
