package dev.fusebox.lab.qos.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.cut.VerdictKind;
import dev.fusebox.lab.qos.conditions.TimeSpan;
import dev.fusebox.lab.qos.metrics.DetectionTimes;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Feeds scripted notices of eight members; times are in seconds. */
class VerdictMeterTest {

    private final VerdictMeter calm = new VerdictMeter(Optional.empty());
    private final NoticeFeeder feeder = new NoticeFeeder(calm);

    @Test
    void verdictMeterCountsAVerdictOnAHealthyMemberAsAMistakeUntilItRecovers() {
        feeder.failed(20, 1, 2).recovered(50, 1, 2).ended(60);
        assertThat(calm.mistakes()).isEqualTo(1);
        assertThat(calm.mistakeNanos()).isEqualTo(30e9);
        assertThat(calm.upNanos()).as("56 pairs from the 15th second on").isEqualTo(56 * 45e9);
    }

    @Test
    void verdictMeterCountsARepeatedFalseVerdictAgainOnlyAfterARecovery() {
        feeder.failed(20, 1, 2)
                .failed(21, 1, 2)
                .recovered(50, 1, 2)
                .failed(55, 1, 2)
                .ended(60);
        assertThat(calm.mistakes()).isEqualTo(2);
        assertThat(calm.mistakeNanos()).isEqualTo(35e9);
    }

    @Test
    void verdictMeterCountsOneMistakePerPairOfObserverAndSubject() {
        feeder.failed(20, 1, 2).failed(20, 3, 2).failed(20, 1, 3).ended(60);
        assertThat(calm.mistakes()).isEqualTo(3);
    }

    @Test
    void verdictMeterDoesNotCountLeavesOrSelfIsolationAsMistakes() {
        feeder.failed(20, 1, 2, VerdictKind.LEFT)
                .failed(20, 4, 4, VerdictKind.ISOLATED)
                .ended(60);
        assertThat(calm.mistakes()).isZero();
    }

    @Test
    void verdictMeterIgnoresFalseVerdictsThatBeginDuringTheWarmUpPeriod() {
        feeder.failed(14, 1, 2).failed(20, 1, 2).ended(60);
        assertThat(calm.mistakes()).isZero();
        assertThat(calm.mistakeNanos()).isZero();
    }

    @Test
    void verdictMeterExcusesVerdictsOnOrByAMemberDuringAndJustAfterItsOutage() {
        VerdictMeter meter = new VerdictMeter(
                Optional.of(new InjectedFailure(0, new TimeSpan(NoticeFeeder.at(100), NoticeFeeder.at(160)))));
        NoticeFeeder outage =
                new NoticeFeeder(meter).failed(101, 1, 0).failed(162, 5, 0).failed(161, 0, 3);
        assertThat(meter.mistakes()).isZero();
        outage.failed(164, 2, 0).ended(200);
        assertThat(meter.mistakes()).as("later than its aftermath").isEqualTo(1);
        assertThat(meter.upNanos())
                .as("14 pairs know the one that slept for 63 s less")
                .isEqualTo(56 * 185e9 - 14 * 63e9);
        assertThat(meter.detectedByAll()).as("by two of seven").isFalse();
    }

    @Test
    void verdictMeterCountsACrashAsDetectedWhenEverySurvivorHasAVerdict() {
        VerdictMeter meter = new VerdictMeter(Optional.of(InjectedFailure.crash(7, NoticeFeeder.at(30))));
        NoticeFeeder crash = new NoticeFeeder(meter).failureApplies(30, 7);
        for (int survivor = 0; survivor < 6; survivor++) {
            crash.failed(31, survivor, 7);
            assertThat(meter.sawEnough()).isFalse();
        }
        crash.failed(33, 6, 7);
        assertThat(meter.sawEnough()).isTrue();
        assertThat(meter.detectedByAll()).isTrue();
        DetectionTimes times = new DetectionTimes();
        meter.addTo(times);
        assertThat(times.meanNanos()).isEqualTo((6 * 1e9 + 3e9) / 7);
    }

    @Test
    void verdictMeterTimesAPrematureVerdictAsZeroAndAMissingOneToTheEndOfTheRun() {
        VerdictMeter meter = new VerdictMeter(Optional.of(InjectedFailure.crash(7, NoticeFeeder.at(30))));
        new NoticeFeeder(meter)
                .failed(25, 0, 7)
                .failed(14, 1, 7)
                .failureApplies(30, 7)
                .ended(40);
        assertThat(meter.detectedByAll()).isFalse();
        DetectionTimes times = new DetectionTimes();
        meter.addTo(times);
        assertThat(times.meanNanos()).isEqualTo(5 * 10e9 / 7);
    }
}
