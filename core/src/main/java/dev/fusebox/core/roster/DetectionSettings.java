package dev.fusebox.core.roster;

import static dev.fusebox.core.roster.SettingRanges.inRange;

import dev.fusebox.core.time.Nanos;

/**
 * How a group is watched: {@code FailureGroup.spec.detection}, same names and defaults.
 *
 * @param detector which failure detector observers run
 * @param timeoutMilliseconds timeout of Ping and HeartbeatDeadline, 10 to 60000, for the latter at least one interval;
 *     longer means fewer false suspicions and slower detection
 * @param heartbeatIntervalMilliseconds 50 to 10000; shorter finds failures sooner and costs messages
 * @param phiThresholdMilli 1000 to 300000; higher means fewer false suspicions and slower detection
 * @param observersPerMember 1 to 16
 * @param indirectProbes helpers asked in a probe round, 0 to 10
 * @param suspicionTimeoutMilliseconds how long a quorum of votes must be active before the verdict, one interval to
 *     60000
 * @param startupGraceSeconds time before a member that never answered is reported missing, 1 to 3600
 * @param burnOnLinkFailure whether the fuse burns if only some observers reach a member
 * @param unresponsiveTimeoutMilliseconds how long a member's process may be silent (starved of CPU or frozen) while its
 *     host accepts connections, 0 to 60000
 * @param hang when a hang of the application is reported, and when it burns the fuse
 * @param refusedTimeoutMilliseconds takes the place of the suspicion timeout if the member's stream has broken and its
 *     host refuses connections, 0 to 60000
 */
public record DetectionSettings(
        DetectorKind detector,
        int timeoutMilliseconds,
        int heartbeatIntervalMilliseconds,
        int phiThresholdMilli,
        int observersPerMember,
        int indirectProbes,
        int suspicionTimeoutMilliseconds,
        int startupGraceSeconds,
        boolean burnOnLinkFailure,
        int unresponsiveTimeoutMilliseconds,
        HangSettings hang,
        int refusedTimeoutMilliseconds) {
    private static final int DEFAULT_SUSPICION_TIMEOUT_MILLISECONDS = 250;

    /** The settings of a group that specifies none. */
    public static final DetectionSettings DEFAULTS = new DetectionSettings(
            DetectorKind.PHI_ACCRUAL, 1_000, 200, 8_000, 5, 3, DEFAULT_SUSPICION_TIMEOUT_MILLISECONDS, 30, false);

    /** Default timeout for a silent process on a host that accepts connections. */
    public static final int DEFAULT_UNRESPONSIVE_TIMEOUT_MILLISECONDS = 2_000;

    public DetectionSettings {
        inRange("heartbeatIntervalMilliseconds", heartbeatIntervalMilliseconds, 50, 10_000);
        inRange("phiThresholdMilli", phiThresholdMilli, 1_000, 300_000);
        inRange("observersPerMember", observersPerMember, 1, 16);
        inRange("indirectProbes", indirectProbes, 0, 10);
        inRange("suspicionTimeoutMilliseconds", suspicionTimeoutMilliseconds, heartbeatIntervalMilliseconds, 60_000);
        inRange("startupGraceSeconds", startupGraceSeconds, 1, 3_600);
        boolean deadline = detector == DetectorKind.HEARTBEAT_DEADLINE;
        inRange("timeoutMilliseconds", timeoutMilliseconds, deadline ? heartbeatIntervalMilliseconds : 10, 60_000);
        inRange("unresponsiveTimeoutMilliseconds", unresponsiveTimeoutMilliseconds, 0, 60_000);
        inRange("refusedTimeoutMilliseconds", refusedTimeoutMilliseconds, 0, 60_000);
    }

    /** Creates settings with the refused timeout of a group that specifies none. */
    public DetectionSettings(
            DetectorKind detector,
            int timeoutMilliseconds,
            int heartbeatIntervalMilliseconds,
            int phiThresholdMilli,
            int observersPerMember,
            int indirectProbes,
            int suspicionTimeoutMilliseconds,
            int startupGraceSeconds,
            boolean burnOnLinkFailure,
            int unresponsiveTimeoutMilliseconds,
            HangSettings hang) {
        this(
                detector,
                timeoutMilliseconds,
                heartbeatIntervalMilliseconds,
                phiThresholdMilli,
                observersPerMember,
                indirectProbes,
                suspicionTimeoutMilliseconds,
                startupGraceSeconds,
                burnOnLinkFailure,
                unresponsiveTimeoutMilliseconds,
                hang,
                defaultRefusedTimeout(suspicionTimeoutMilliseconds));
    }

    /** Creates settings with the default unresponsive timeout and hang settings. */
    public DetectionSettings(
            DetectorKind detector,
            int timeoutMilliseconds,
            int heartbeatIntervalMilliseconds,
            int phiThresholdMilli,
            int observersPerMember,
            int indirectProbes,
            int suspicionTimeoutMilliseconds,
            int startupGraceSeconds,
            boolean burnOnLinkFailure) {
        this(
                detector,
                timeoutMilliseconds,
                heartbeatIntervalMilliseconds,
                phiThresholdMilli,
                observersPerMember,
                indirectProbes,
                suspicionTimeoutMilliseconds,
                startupGraceSeconds,
                burnOnLinkFailure,
                DEFAULT_UNRESPONSIVE_TIMEOUT_MILLISECONDS,
                HangSettings.DEFAULTS);
    }

    /** Returns a copy with another detector and timeout. */
    public DetectionSettings with(DetectorKind otherDetector, int otherTimeoutMilliseconds) {
        return new DetectionSettings(
                otherDetector,
                otherTimeoutMilliseconds,
                heartbeatIntervalMilliseconds,
                phiThresholdMilli,
                observersPerMember,
                indirectProbes,
                suspicionTimeoutMilliseconds,
                startupGraceSeconds,
                burnOnLinkFailure,
                unresponsiveTimeoutMilliseconds,
                hang,
                refusedTimeoutMilliseconds);
    }

    /** Returns a copy with another refused timeout. */
    public DetectionSettings withRefusedTimeout(int milliseconds) {
        return new DetectionSettings(
                detector,
                timeoutMilliseconds,
                heartbeatIntervalMilliseconds,
                phiThresholdMilli,
                observersPerMember,
                indirectProbes,
                suspicionTimeoutMilliseconds,
                startupGraceSeconds,
                burnOnLinkFailure,
                unresponsiveTimeoutMilliseconds,
                hang,
                milliseconds);
    }

    /**
     * Returns the refused timeout of a group that specifies none. A raised suspicion timeout may be meant to outlast an
     * agent's restart, so it also applies to refusals.
     */
    public static int defaultRefusedTimeout(int suspicionTimeoutMilliseconds) {
        return suspicionTimeoutMilliseconds > DEFAULT_SUSPICION_TIMEOUT_MILLISECONDS ? suspicionTimeoutMilliseconds : 0;
    }

    /** Returns the timeout of Ping and HeartbeatDeadline in nanoseconds. */
    public long timeoutNanos() {
        return Nanos.ofMillis(timeoutMilliseconds);
    }

    /** Returns the heartbeat interval in nanoseconds. */
    public long intervalNanos() {
        return Nanos.ofMillis(heartbeatIntervalMilliseconds);
    }

    /** Returns how long a process may be silent while its host accepts connections, in nanoseconds. */
    public long unresponsiveTimeoutNanos() {
        return Nanos.ofMillis(unresponsiveTimeoutMilliseconds);
    }

    /** Returns how long a quorum of votes must be active before the verdict, in nanoseconds. */
    public long suspicionTimeoutNanos() {
        return Nanos.ofMillis(suspicionTimeoutMilliseconds);
    }

    /** Returns how long a quorum of votes must be active if the subject's host refuses connections. */
    public long refusedTimeoutNanos() {
        return Nanos.ofMillis(refusedTimeoutMilliseconds);
    }

    /**
     * Returns how long a quorum of votes must be active if they followed the unresponsive timeout. That wait counts
     * towards a raised suspicion timeout, so that the two do not add up.
     */
    public long timeoutAfterStallNanos() {
        return Nanos.ofMillis(Math.max(
                Math.min(suspicionTimeoutMilliseconds, DEFAULT_SUSPICION_TIMEOUT_MILLISECONDS),
                suspicionTimeoutMilliseconds - unresponsiveTimeoutMilliseconds));
    }

    /** Returns the time before a member that never answered is reported missing, in nanoseconds. */
    public long startupGraceNanos() {
        return Nanos.ofMillis(startupGraceSeconds * 1_000L);
    }

    /** Returns the level at which a subject is suspected. */
    public double phiThreshold() {
        return phiThresholdMilli / 1_000.0;
    }
}
