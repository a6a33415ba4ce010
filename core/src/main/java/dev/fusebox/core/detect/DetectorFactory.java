package dev.fusebox.core.detect;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;

/** Maps a group's settings to a detector and its threshold. */
public final class DetectorFactory {
    private DetectorFactory() {}

    /** Creates the configured detector for one subject. */
    public static Detector of(DetectionSettings settings, long nowNanos) {
        long interval = settings.intervalNanos();
        return switch (settings.detector()) {
            case PING -> FixedTimeout.ping(interval, settings.timeoutNanos(), nowNanos);
            case HEARTBEAT_DEADLINE -> FixedTimeout.deadline(interval, settings.timeoutNanos(), nowNanos);
            case PHI_ACCRUAL -> new PhiAccrual(PhiAccrual.Settings.of(interval, threshold(settings)), nowNanos);
            // A margin of 1.25 intervals gives the same timeout as phi 8 for a regular sender.
            case CHEN_ESTIMATE ->
                new ChenEstimate(threshold(settings), interval, ChenEstimate.WINDOW_SIZE, interval * 5 / 4, nowNanos);
            case HEARTBEAT_PATH, GOSSIP_COUNTER -> FixedTimeout.rounds(interval, nowNanos);
        };
    }

    /** Returns whether plain heartbeats feed this kind of detector. The other kinds use replies or counters. */
    public static boolean usesHeartbeats(DetectorKind kind) {
        return switch (kind) {
            case HEARTBEAT_DEADLINE, PHI_ACCRUAL, CHEN_ESTIMATE -> true;
            case PING, HEARTBEAT_PATH, GOSSIP_COUNTER -> false;
        };
    }

    /** Returns the level at which a subject is suspected. */
    public static double threshold(DetectionSettings settings) {
        return switch (settings.detector()) {
            case PHI_ACCRUAL -> settings.phiThreshold();
            case PING, HEARTBEAT_DEADLINE, CHEN_ESTIMATE -> 1;
            case HEARTBEAT_PATH -> 4;
            case GOSSIP_COUNTER -> 16;
        };
    }
}
