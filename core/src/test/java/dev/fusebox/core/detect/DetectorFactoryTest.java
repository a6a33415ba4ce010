package dev.fusebox.core.detect;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import org.junit.jupiter.api.Test;

class DetectorFactoryTest {
    @EveryDetector
    void detectorFactoryCreatesTheKindOfDetectorNamedInTheSettings(DetectorKind kind) {
        Detector detector = DetectorFactory.of(DetectionSettings.DEFAULTS.with(kind, 1_000), 0);
        Class<?> expected = switch (kind) {
            case PHI_ACCRUAL -> PhiAccrual.class;
            case CHEN_ESTIMATE -> ChenEstimate.class;
            case PING, HEARTBEAT_DEADLINE, HEARTBEAT_PATH, GOSSIP_COUNTER -> FixedTimeout.class;
        };
        assertThat(detector).isExactlyInstanceOf(expected);
    }

    @Test
    void configuredPhiThresholdAppliesToPhiAccrualButNotToTheDeadlineDetector() {
        DetectionSettings calm =
                new DetectionSettings(DetectorKind.PHI_ACCRUAL, 1_000, 200, 12_500, 5, 3, 250, 30, false);
        assertThat(DetectorFactory.threshold(calm)).isEqualTo(12.5);
        assertThat(DetectorFactory.threshold(calm.with(DetectorKind.HEARTBEAT_DEADLINE, 1_000)))
                .isEqualTo(1);
    }

    @Test
    void deadlineDetectorUsesTheTimeoutFromTheGroupSettings() {
        DetectionSettings deadline = DetectionSettings.DEFAULTS.with(DetectorKind.HEARTBEAT_DEADLINE, 600);
        assertThat(DetectorFactory.of(deadline, 0).reachesAtNanos(1)).isEqualTo(800_000_000L);
    }

    @Test
    void chenDetectorGetsASafetyMarginOfFiveQuartersOfTheHeartbeatInterval() {
        DetectionSettings slow =
                new DetectionSettings(DetectorKind.PHI_ACCRUAL, 1_000, 400, 8_000, 5, 3, 400, 30, false);
        assertThat(DetectorFactory.of(slow.with(DetectorKind.CHEN_ESTIMATE, 1_000), 0)
                        .reachesAtNanos(1))
                .isEqualTo((400 + 400 + 500) * 1_000_000L);
    }
}
