package dev.fusebox.core.member;

import dev.fusebox.core.cut.LongestTimeout;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Roster;

/**
 * How sure a member is of a group's current epoch. Unlike a {@link GroupView}, it is cheap in a large group.
 *
 * @param inDoubt whether the member may have missed a burn, after a stall or a restart
 * @param silenceNanos how long the member has heard too few of its peers; 0 if it needs to hear none
 */
public record EpochStatus(Roster roster, FuseState fuse, boolean inDoubt, long silenceNanos) {
    /** Returns the epoch's number. */
    public long epoch() {
        return roster.groupEpoch().epoch();
    }

    /** Returns the {@link LongestTimeout} of the epoch's settings. */
    public long longestTimeoutNanos() {
        DetectionSettings detection = roster.detection();
        return LongestTimeout.nanos(
                detection.heartbeatIntervalMilliseconds(),
                detection.timeoutMilliseconds(),
                detection.suspicionTimeoutMilliseconds(),
                detection.unresponsiveTimeoutMilliseconds(),
                detection.refusedTimeoutMilliseconds());
    }
}
