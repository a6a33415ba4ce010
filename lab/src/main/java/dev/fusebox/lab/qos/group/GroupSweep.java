package dev.fusebox.lab.qos.group;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import java.util.List;
import java.util.stream.Stream;

/**
 * One detector that a group can select, and the settings at which it is measured. The swept parameter is the threshold
 * for PhiAccrual (at several intervals), the timeout where there is one, and otherwise the interval.
 *
 * @param label the name in files and legends
 * @param usual the default value of the swept parameter, or NaN
 * @param settings ordered by the swept parameter
 */
record GroupSweep(String label, double usual, List<SweepPoint> settings) {
    private static final DetectionSettings DEFAULTS = DetectionSettings.DEFAULTS;
    private static final List<Integer> PHI_MILLI = List.of(1_000, 4_000, 8_000, 16_000, 40_000);
    private static final List<Integer> PHI_INTERVALS_MILLIS = List.of(100, 200, 500);
    private static final List<Integer> INTERVALS_MILLIS = List.of(100, 200, 400);

    /** Returns the sweeps of the given detectors. */
    static List<GroupSweep> of(List<DetectorKind> detectors) {
        return Stream.of(
                        PHI_INTERVALS_MILLIS.stream().map(GroupSweep::phi),
                        Stream.of(
                                byTimeout("Ping", DetectorKind.PING, List.of(200, 500, 1_000, 2_000)),
                                byTimeout(
                                        "HeartbeatDeadline",
                                        DetectorKind.HEARTBEAT_DEADLINE,
                                        List.of(300, 500, 1_000, 2_000)),
                                byInterval("ChenEstimate", DetectorKind.CHEN_ESTIMATE),
                                byInterval("HeartbeatPath", DetectorKind.HEARTBEAT_PATH),
                                byInterval("GossipCounter", DetectorKind.GOSSIP_COUNTER)))
                .flatMap(s -> s)
                .filter(s -> detectors.contains(s.detector()))
                .toList();
    }

    /** Returns the detector, which is the same in every setting. */
    private DetectorKind detector() {
        return settings.getFirst().detection().detector();
    }

    private static GroupSweep phi(int intervalMillis) {
        return new GroupSweep(
                "PhiAccrual each " + intervalMillis + " ms",
                intervalMillis == DEFAULTS.heartbeatIntervalMilliseconds() ? DEFAULTS.phiThreshold() : Double.NaN,
                PHI_MILLI.stream()
                        .map(phi -> new SweepPoint(phi / 1_000.0, at(DetectorKind.PHI_ACCRUAL, intervalMillis, phi)))
                        .toList());
    }

    private static GroupSweep byTimeout(String detector, DetectorKind kind, List<Integer> timeoutsMillis) {
        return new GroupSweep(
                detector + " by timeout",
                DEFAULTS.timeoutMilliseconds(),
                timeoutsMillis.stream()
                        .map(timeout -> new SweepPoint(timeout, DEFAULTS.with(kind, timeout)))
                        .toList());
    }

    private static GroupSweep byInterval(String detector, DetectorKind kind) {
        return new GroupSweep(
                detector + " by interval",
                DEFAULTS.heartbeatIntervalMilliseconds(),
                INTERVALS_MILLIS.stream()
                        .map(millis -> new SweepPoint(millis, at(kind, millis, DEFAULTS.phiThresholdMilli())))
                        .toList());
    }

    /** Returns settings with defaults for the rest. The suspicion timeout must be at least one interval. */
    private static DetectionSettings at(DetectorKind kind, int intervalMillis, int phiMilli) {
        return new DetectionSettings(
                kind,
                DEFAULTS.timeoutMilliseconds(),
                intervalMillis,
                phiMilli,
                DEFAULTS.observersPerMember(),
                DEFAULTS.indirectProbes(),
                Math.max(DEFAULTS.suspicionTimeoutMilliseconds(), intervalMillis),
                DEFAULTS.startupGraceSeconds(),
                DEFAULTS.burnOnLinkFailure());
    }
}
