package dev.fusebox.lab.qos.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.lab.qos.conditions.ExperimentConditions;
import dev.fusebox.lab.qos.metrics.QosFigure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Real groups of eight under the conditions, in the simulator. */
class GroupRunTest {
    private static final DetectionSettings DEFAULTS = DetectionSettings.DEFAULTS;

    private static GroupRun crash(ExperimentConditions conditions, Fate fate) {
        return new GroupRun(
                conditions,
                DEFAULTS,
                fate,
                NoticeFeeder.at(50),
                Optional.of(InjectedFailure.crash(3, NoticeFeeder.at(20))),
                5);
    }

    @ParameterizedTest
    @EnumSource(ExperimentConditions.class)
    void simulatedCrashIsDetectedByVerdictAndByBurnUnderEveryCondition(ExperimentConditions conditions) {
        for (GroupLevel level : GroupLevel.values()) {
            GroupRun groupRun = crash(conditions, level.fate());
            LevelMeter meter = level.meter(groupRun.cause());
            groupRun.run(meter);
            assertThat(meter.detectedByAll()).as(level.name()).isTrue();
        }
    }

    @Test
    void simulatedGroupUnderQuietConditionsHasNoFalseVerdictsOrBurns() {
        for (GroupLevel level : GroupLevel.values()) {
            GroupRun groupRun =
                    GroupRun.calm(ExperimentConditions.QUIET, DEFAULTS, level.fate(), NoticeFeeder.at(120), 1);
            LevelMeter meter = level.meter(groupRun.cause());
            groupRun.run(meter);
            assertThat(meter.mistakes()).isZero();
            assertThat(meter.upNanos()).isPositive();
        }
    }

    @Test
    void simulatedOutageIsDetectedByAllMembersAndNotCountedAsAMistake() {
        for (GroupLevel level : GroupLevel.values()) {
            GroupRun groupRun =
                    GroupRun.calm(ExperimentConditions.OUTAGE, DEFAULTS, level.fate(), NoticeFeeder.at(240), 1);
            LevelMeter meter = level.meter(groupRun.cause());
            groupRun.run(meter);
            assertThat(meter.detectedByAll()).as(level.name()).isTrue();
            assertThat(meter.mistakes()).as(level.name()).isZero();
        }
    }

    @Test
    void groupExperimentGivesTheSameFiguresForOneSeedAndOthersForAnother() {
        assertThat(gossip(1)).isEqualTo(gossip(1)).isNotEqualTo(gossip(2));
    }

    private static List<QosFigure> gossip(long seed) {
        return new GroupExperiment(
                        GroupLevel.FUSE,
                        List.of(ExperimentConditions.LOSSY),
                        List.of(DetectorKind.GOSSIP_COUNTER),
                        NoticeFeeder.at(20),
                        1,
                        seed,
                        step -> {})
                .figures();
    }

    @Test
    void parameterSweepCoversEveryDetectorAndMarksOneDefaultSettingForEach() {
        List<String> labels = new ArrayList<>();
        int usual = 0;
        for (GroupSweep sweep : GroupSweep.of(List.of(DetectorKind.values()))) {
            labels.add(sweep.label());
            usual += (int) sweep.settings().stream()
                    .filter(s -> s.parameter() == sweep.usual())
                    .count();
        }
        assertThat(labels)
                .containsExactly(
                        "PhiAccrual each 100 ms",
                        "PhiAccrual each 200 ms",
                        "PhiAccrual each 500 ms",
                        "Ping by timeout",
                        "HeartbeatDeadline by timeout",
                        "ChenEstimate by interval",
                        "HeartbeatPath by interval",
                        "GossipCounter by interval");
        assertThat(usual).as("one of each detector").isEqualTo(DetectorKind.values().length);
    }
}
