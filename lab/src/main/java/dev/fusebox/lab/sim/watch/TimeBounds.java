package dev.fusebox.lab.sim.watch;

import dev.fusebox.core.roster.DetectionSettings;

/**
 * Computes the bound B of the FUSE guarantee (protocol section 7): detection + round + unstableTimeout +
 * isolationTimeout, plus allowances for the scenario's network.
 *
 * <ul>
 *   <li>detection: 3 intervals; the default detector crosses its threshold after at most 2.6, and the level is checked
 *       once per round;
 *   <li>round: two probe rounds of 100 ms or ten round trips, at the worst local health that still votes (a factor of
 *       4);
 *   <li>dwell: suspicionTimeout, plus the unstableTimeout of 1.5 s;
 *   <li>isolationTimeout: 1 s or 5 intervals, plus 3 intervals of grace after a stall;
 *   <li>stream: 2.5 s to drop a stream after 2 s of silence, reopen it and deliver its queue;
 *   <li>partial loss, if any: 30 intervals for a loss vote, and 2 s for a retransmission;
 *   <li>four times the longest one-way delay.
 * </ul>
 */
public final class TimeBounds {
    private static final long MILLISECOND = 1_000_000L;

    /** Time after its acknowledgement within which a founder that is still forming must learn of a burn. */
    public static final long FORM_NANOS = 10_000 * MILLISECOND;

    private final DetectionSettings detection;
    private boolean partialLoss;
    private long longestDelayNanos;

    /** Creates the bounds for a group with the given detection settings. */
    public TimeBounds(DetectionSettings detection) {
        this.detection = detection;
    }

    /** Records that some link loses part of its messages. */
    public void partialLoss() {
        partialLoss = true;
    }

    /** Records a one-way delay; the longest one counts. */
    public void recordDelay(long nanos) {
        longestDelayNanos = Math.max(longestDelayNanos, nanos);
    }

    /** Returns B, the maximum time from the first notification to the last. */
    public long promiseNanos() {
        long interval = detection.intervalNanos();
        long detect = 3 * interval;
        long round = 2 * 4 * Math.max(100 * MILLISECOND, 20 * longestDelayNanos);
        long dwell = detection.suspicionTimeoutNanos() + 1_500 * MILLISECOND;
        long isolation = Math.max(1_000 * MILLISECOND, 5 * interval) + 3 * interval;
        long stream = 2_500 * MILLISECOND;
        long loss = partialLoss ? 30 * interval + 2_000 * MILLISECOND : 0;
        return detect + round + dwell + isolation + stream + loss + 4 * longestDelayNanos;
    }
}
