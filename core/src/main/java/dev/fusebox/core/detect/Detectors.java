package dev.fusebox.core.detect;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;

/** Which detector a group runs, and from which level on it suspects. */
public final class Detectors {
    private Detectors() {}

    /** The detector for one subject, as the group's settings want it. */
    public static Detector of(DetectionSettings settings, long nowNanos) {
        long interval = settings.intervalNanos();
        return switch (settings.detector()) {
            case PING -> FixedTimeout.ping(interval, settings.timeoutNanos(), nowNanos);
            case HEARTBEAT_DEADLINE -> FixedTimeout.deadline(interval, settings.timeoutNanos(), nowNanos);
            case PHI_ACCRUAL -> new PhiAccrual(PhiAccrual.Settings.of(interval, threshold(settings)), nowNanos);
            // With a margin of 1.25 intervals it is as patient as phi 8 at a regular sender.
            case CHEN_ESTIMATE ->
                new ChenEstimate(threshold(settings), interval, ChenEstimate.WINDOW_SIZE, interval * 5 / 4, nowNanos);
            case HEARTBEAT_PATH, GOSSIP_COUNTER -> FixedTimeout.rounds(interval, nowNanos);
        };
    }

    /** Whether plain heartbeats are what that detector hears; the others are told of replies, or of counters that grew. */
    public static boolean usesHeartbeats(DetectorKind kind) {
        return switch (kind) {
            case HEARTBEAT_DEADLINE, PHI_ACCRUAL, CHEN_ESTIMATE -> true;
            case PING, HEARTBEAT_PATH, GOSSIP_COUNTER -> false;
        };
    }

    /** The level from which the subject is suspected, before local health stretches it. */
    public static double threshold(DetectionSettings settings) {
        return switch (settings.detector()) {
            case PHI_ACCRUAL -> settings.phiThreshold();
            case PING, HEARTBEAT_DEADLINE, CHEN_ESTIMATE -> 1;
            case HEARTBEAT_PATH -> 4;
            case GOSSIP_COUNTER -> 16;
        };
    }
}
