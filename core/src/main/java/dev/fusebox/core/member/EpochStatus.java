package dev.fusebox.core.member;

import dev.fusebox.core.cut.IsolationRule;
import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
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

    /** Returns the longest time for which the group's settings let a member be silent, unless it has flapped. */
    public long longestTimeoutNanos() {
        DetectionSettings detection = roster.detection();
        long longest = Math.max(
                Math.max(detection.unresponsiveTimeoutNanos(), detection.refusedTimeoutNanos()),
                IsolationRule.timeoutNanos(detection.intervalNanos(), detection.suspicionTimeoutNanos()));
        boolean fixedTimeout =
                detection.detector() == DetectorKind.PING || detection.detector() == DetectorKind.HEARTBEAT_DEADLINE;
        return fixedTimeout ? Math.max(longest, detection.timeoutNanos() + detection.suspicionTimeoutNanos()) : longest;
    }
}
