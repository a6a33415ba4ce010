package dev.fusebox.operator.health.barrier;

import dev.fusebox.core.cut.LongestTimeout;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.SupervisorReport;

/**
 * The longest time for which a job's process can run on in a pod that has lost contact with its peers. The pod needs a
 * detection timeout to notice the loss. Its supervisor, {@code fusebox-run}, then sends SIGTERM, and SIGKILL after its
 * option {@code --grace}. The operator waits for this time, the fence time, before it restarts the job without the pod,
 * so that old and new processes never run together.
 *
 * @param reportedNanos the longest detection timeout plus the longest grace among the group's pods
 * @param graceNanos the longest grace alone
 * @param hidesSilence whether any pod's Fusebox agent is of release 0.3.0. That agent tells the supervisor that its
 *     peers are silent only after a quarter of the timeout, so the kill can come that much later
 */
record FenceTime(long reportedNanos, long graceNanos, boolean hidesSilence) {
    static final FenceTime NONE = new FenceTime(0, 0, false);

    /** Computes the time from the group's settings, for a pod whose supervisor may not have reported one. */
    static FenceTime of(Detection detection, long graceNanos) {
        long timeoutNanos = LongestTimeout.nanos(
                detection.getHeartbeatIntervalMilliseconds(),
                detection.getTimeoutMilliseconds(),
                detection.getSuspicionTimeoutMilliseconds(),
                detection.getUnresponsiveTimeoutMilliseconds(),
                detection.getRefusedTimeoutMilliseconds());
        return new FenceTime(timeoutNanos + graceNanos, graceNanos, false);
    }

    /** Returns a time that also covers the command of this supervisor. */
    FenceTime with(SupervisorReport report) {
        long grace = Math.max(graceNanos, report.getGraceMilliseconds() * 1_000_000L);
        long reported = Math.max(reportedNanos, report.getFenceMilliseconds() * 1_000_000L);
        return new FenceTime(Math.max(reported, grace), grace, hidesSilence || !report.getWholeSilence());
    }

    /** Returns the part of the time in which the pod has not yet noticed that it is cut off. */
    long timeoutNanos() {
        return reportedNanos - graceNanos;
    }

    /** Returns the whole fence time, from the pod's last contact to SIGKILL. */
    long nanos() {
        return reportedNanos + (hidesSilence ? timeoutNanos() / 4 : 0);
    }
}
