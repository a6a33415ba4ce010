package dev.fusebox.core.detect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PhiAccrualTest {
    private static final long MS = 1_000_000L;
    private static final long INTERVAL = 200 * MS;
    private static final long START = 5_000 * MS;
    private static final double THRESHOLD = 8;

    private long now = START;
    private long sequence;
    private PhiAccrual detector = new PhiAccrual(PhiAccrual.Settings.of(INTERVAL, THRESHOLD), START);

    /** Feeds heartbeats at the given intervals. */
    private void heartbeats(long... milliseconds) {
        for (long interval : milliseconds) {
            now += interval * MS;
            assertThat(detector.heartbeat(++sequence, now)).isTrue();
        }
    }

    private void regularHeartbeats(int count) {
        for (int i = 0; i < count; i++) {
            heartbeats(200);
        }
    }

    /** The silence after which the threshold is reached: mean and deviation in one number. */
    private long timeoutNanos() {
        return detector.reachesAtNanos(THRESHOLD) - Math.max(now, START + INTERVAL);
    }

    @Test
    void phiAccrualStartsWithAMeanOfOneIntervalAndADeviationOfAQuarterInterval() {
        long lastArrival = START + INTERVAL;
        for (int k = -1; k <= 30; k++) {
            long at = lastArrival + INTERVAL + k * INTERVAL / 4;
            assertThat(detector.level(at))
                    .as("%d deviations after the mean", k)
                    .isCloseTo(ExactNormal.minusLog10Tail(k), within(1e-10 * (1 + k * k)));
        }
    }

    @Test
    void phiAccrualSuspectsASubjectThatNeverSendsAHeartbeat() {
        assertThat(detector.reachesAtNanos(THRESHOLD)).isBetween(START + 600 * MS, START + 800 * MS);
    }

    @Test
    void phiAccrualLevelFollowsTheExactMeanAndDeviationOfRecentIntervals() {
        Random random = new Random(4);
        Deque<Long> latest = new ArrayDeque<>();
        latest.add(150 * MS);
        latest.add(250 * MS);
        heartbeats(200);
        for (int i = 0; i < 1_000; i++) {
            long interval = 120 + random.nextInt(200);
            heartbeats(interval);
            latest.add(interval * MS);
            if (latest.size() > 200) {
                latest.remove();
            }
            if (i % 50 == 0) {
                long silence = 500 * MS;
                double mean = latest.stream().mapToLong(x -> x).average().orElseThrow();
                double variance = latest.stream()
                        .mapToDouble(x -> (x - mean) * (x - mean))
                        .average()
                        .orElseThrow();
                double z = (silence - mean) / Math.max(40.0 * MS, Math.sqrt(variance));
                assertThat(detector.level(now + silence)).isCloseTo(ExactNormal.minusLog10Tail(z), within(1e-3));
            }
        }
    }

    @Test
    void phiAccrualUsesADeviationOfAtLeastAFifthOfTheHeartbeatInterval() {
        regularHeartbeats(300);
        assertThat(detector.level(now + INTERVAL + 3 * INTERVAL / 5))
                .isCloseTo(ExactNormal.minusLog10Tail(3), within(1e-9));
    }

    @Test
    void phiAccrualLevelNeverFallsDuringSilenceAndIsCappedAtTheMaximum() {
        regularHeartbeats(20);
        double before = 0;
        for (long silence = -INTERVAL; silence < 5_000 * MS; silence += MS) {
            double level = detector.level(now + silence);
            assertThat(level).isBetween(before, Detector.MAX_LEVEL);
            before = level;
        }
        assertThat(detector.level(Long.MAX_VALUE / 4)).isEqualTo(Detector.MAX_LEVEL);
        assertThat(detector.level(-Long.MAX_VALUE / 4)).isZero();
    }

    @ParameterizedTest
    @ValueSource(doubles = {1, 2, 8, 24, 72, 150, 299})
    void phiAccrualCrossesAnyThresholdAtTheTimeItPredicts(double threshold) {
        regularHeartbeats(50);
        long reached = detector.reachesAtNanos(threshold);
        assertThat(detector.level(reached - 1_000)).isLessThan(threshold);
        assertThat(detector.level(reached + 1_000)).isGreaterThan(threshold);
    }

    @Test
    void phiAccrualTreatsAThresholdAboveTheMaximumLevelAsTheMaximum() {
        assertThat(detector.reachesAtNanos(2_700)).isEqualTo(detector.reachesAtNanos(300));
    }

    @Test
    void phiAccrualIgnoresDuplicateAndOlderHeartbeats() {
        regularHeartbeats(20);
        long patience = timeoutNanos();
        for (long stale : new long[] {sequence, sequence - 1, 1, 0, -1, Long.MIN_VALUE}) {
            assertThat(detector.heartbeat(stale, now + 150 * MS)).isFalse();
        }
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualDoesNotLearnFromTheLongIntervalOfAnOutage() {
        regularHeartbeats(300);
        long patience = timeoutNanos();
        heartbeats(30_000);
        assertThat(timeoutNanos()).isEqualTo(patience);
        heartbeats(200);
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualLengthensItsTimeoutAfterASlowHeartbeatBelowTheThreshold() {
        regularHeartbeats(300);
        long patience = timeoutNanos();
        heartbeats(350);
        assertThat(timeoutNanos()).isGreaterThan(patience);
    }

    @Test
    void phiAccrualDoesNotLearnFromTheBurstOfHeartbeatsAfterAnOutage() {
        regularHeartbeats(300);
        long patience = timeoutNanos();
        heartbeats(5_000, 0, 0, 1, 0, 2, 49, 0);
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualTimeoutIsUnchangedByAGapInSequenceNumbers() {
        regularHeartbeats(300);
        long patience = timeoutNanos();
        sequence += 7;
        regularHeartbeats(1);
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualRestartsItsTimeoutOnAnotherSignOfLifeWithoutTakingASample() {
        regularHeartbeats(300);
        long patience = timeoutNanos();
        detector.restart(now + 350 * MS);
        assertThat(timeoutNanos()).isEqualTo(patience + 350 * MS);
        heartbeats(390);
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualDoesNotLearnFromTheGapCausedByARestartOfTheSender() {
        regularHeartbeats(300);
        long patience = timeoutNanos();
        detector.senderRestarted();
        sequence = 0;
        heartbeats(340);
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualTakesNoIntervalSampleFromTheFirstHeartbeat() {
        long patience = timeoutNanos();
        heartbeats(390);
        assertThat(timeoutNanos()).isEqualTo(patience);
    }

    @Test
    void phiAccrualAdaptsToASenderThatIsSteadilySlowerThanConfigured() {
        detector = new PhiAccrual(PhiAccrual.Settings.of(INTERVAL, THRESHOLD), START);
        for (int i = 0; i < 300; i++) {
            heartbeats(260);
        }
        assertThat(detector.level(now + 260 * MS)).isCloseTo(Math.log10(2), within(1e-9));
    }

    @Test
    void phiAccrualLearnsFromShortIntervalsThatFollowNoOutage() {
        for (int i = 0; i < 300; i++) {
            heartbeats(20);
        }
        assertThat(detector.level(now + 20 * MS)).isCloseTo(Math.log10(2), within(1e-9));
    }

    @Test
    void phiAccrualResumesLearningOnceAPunctualHeartbeatEndsABurst() {
        regularHeartbeats(300);
        heartbeats(5_000, 1, 1, 200);
        long patience = timeoutNanos();
        heartbeats(20);
        assertThat(timeoutNanos()).isNotEqualTo(patience);
    }

    @Test
    void phiAccrualIgnoresAnIntervalAboveTheConfiguredMaximumAndTheBurstAfterIt() {
        detector = new PhiAccrual(
                new PhiAccrual.Settings(300, 200, new NormalTail(), INTERVAL, 40 * MS, 0, 400 * MS), START);
        regularHeartbeats(300);
        long patience = timeoutNanos();
        heartbeats(401, 0, 0);
        assertThat(timeoutNanos()).isEqualTo(patience);
        heartbeats(400);
        assertThat(timeoutNanos()).isNotEqualTo(patience);
    }

    @Test
    void phiAccrualDelaysSuspicionByTheConfiguredAcceptablePause() {
        PhiAccrual patient = new PhiAccrual(
                new PhiAccrual.Settings(8, 200, new NormalTail(), INTERVAL, 40 * MS, 700 * MS, INTERVAL * 1_000),
                START);
        assertThat(patient.reachesAtNanos(8)).isEqualTo(detector.reachesAtNanos(8) + 700 * MS);
        assertThat(patient.level(START + 5 * INTERVAL + 700 * MS)).isEqualTo(detector.level(START + 5 * INTERVAL));
    }

    @Test
    void phiAccrualCountsItsInitialEstimateAmongTheSamplesOfItsWindow() {
        detector = new PhiAccrual(
                new PhiAccrual.Settings(300, 3, new NormalTail(), INTERVAL, MS, 0, INTERVAL * 1_000), START);
        heartbeats(200, 200, 230);
        double mean = (250 + 200 + 230) / 3.0;
        assertThat(detector.level(now + Math.round(mean * MS))).isCloseTo(Math.log10(2), within(1e-6));
    }
}
