package dev.fusebox.core.hang;

import static dev.fusebox.core.hang.TestingJob.ALL_COMPUTE;
import static dev.fusebox.core.hang.TestingJob.ALL_WAIT;
import static dev.fusebox.core.hang.TestingJob.HUNG;
import static dev.fusebox.core.hang.TestingJob.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.BurnCause;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.LearntLimit;
import dev.fusebox.core.time.Nanos;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The times of work, and pauses without a sign of life. Their limit is 10 s, and no other limit is set. */
class ProgressClockTest {
    private final TestingJob job = new TestingJob();

    ProgressClockTest() {
        job.settings = new HangSettings(2, 0, 0, 10, LearntLimit.NONE);
        job.lifelessMembers = List.of(0, 1);
    }

    private ClockReading clock() {
        return job.progress.clock();
    }

    private BurnCause assertBurnsAfter(int seconds, String ranks) {
        job.pause(seconds - 1, ranks);
        assertThat(job.burnt).isFalse();
        job.pause(1, ranks);
        return job.detector.dueBurn(id(0)).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({
        "recv recv recv working, 1, data.py:88",
        "recv working working working, 0, data.py:88",
        "send recv recv recv, 0, recv.py:1"
    })
    void lifelessPauseInWhichARankWaitsBurnsWithItsPlace(String ranks, int named, String place) {
        job.train(10);
        BurnCause cause = assertBurnsAfter(10, ranks);

        assertThat(cause.subjects()).hasSize(named);
        assertThat(cause.lifeless()).hasValue(new BurnCause.Lifeless(place, 10, 0));
        assertThat(cause.detail()).contains("No sign of life for 10 s", place);
    }

    @Test
    void lifelessPauseWithoutAWaitingRankIsOnlyReported() {
        job.train(10);
        job.pause(9, ALL_COMPUTE);
        assertThat(job.report()).isEmpty();
        job.pause(200, ALL_COMPUTE);
        assertThat(job.report()).contains("None of the 4 ranks shows a sign of life");
        job.train(10);
        assertThat(clock().lifelessPauses()).isZero();
        assertBurnsAfter(10, HUNG);
    }

    @ParameterizedTest
    @CsvSource({"OPERATIONS, true", "UNKNOWN, false", "CUDA_GRAPH, false"})
    void trafficHidesNoHangFromProbesThatReadAllOperations(Sight sight, boolean burns) {
        job.traffic = true;
        job.sight = sight;
        job.train(10);
        job.pause(10, HUNG);

        assertThat(job.burnt).isEqualTo(burns);
    }

    @Test
    void idleServerIsNeitherALifelessStartNorAHangUntilARankWaits() {
        job.serves = true;
        job.train(1);
        job.pause(300, ALL_COMPUTE);
        assertThat(clock().lifelessStartMillis()).isZero();
        job.train(10);
        job.pause(300, ALL_COMPUTE);
        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
        assertThat(clock().hindrance()).isEqualTo(Hindrance.NONE);

        job.train(1);
        assertBurnsAfter(10, HUNG);
    }

    @Test
    void signOfLifeStartsTheTimeAgainButANewNameDoesNot() {
        job.train(10);
        job.pause(9, HUNG);
        job.lastLifeMillis = job.nowMillis;
        job.pause(6, ALL_WAIT);

        assertBurnsAfter(4, HUNG);
    }

    @Test
    void longPauseThatWorkedDoesNotDelayTheBurn() {
        job.lifelessMembers = List.of(0);
        job.train(10);
        job.pause(300, HUNG);
        job.lifelessMembers = List.of(0, 1);
        job.train(10);

        assertBurnsAfter(10, HUNG);
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 1"})
    void missingReportOfAProbeOrAnAgentCountsAsLife(int posting, int sampling) {
        job.train(10);
        job.pause(9, HUNG);
        job.postingMembers = posting;
        job.samplingMembers = sampling;
        job.pause(200, HUNG);

        assertThat(job.burnt).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"10, 10", "30, 10", "60, 240"})
    void onlyATimeoutAboveTheDefaultsRaisesTheLimit(long timeoutMinutes, int limitSeconds) {
        job.timeoutMillis = timeoutMinutes * 60_000;
        job.train(10);

        assertThat(clock().limitSeconds()).isEqualTo(limitSeconds);
        assertBurnsAfter(limitSeconds, HUNG);
    }

    @Test
    void pauseThatEndedByItselfRaisesTheLimitAtOnceAndIsStoredWhenTheJobGoesOn() {
        job.train(10);
        job.pause(8, HUNG);
        job.train(1);
        assertThat(clock().limitSeconds()).isEqualTo(16);
        assertThat(clock().learntSeconds()).isZero();
        job.train(5);
        assertThat(clock().learntSeconds()).isEqualTo(16);
        assertBurnsAfter(16, HUNG);
    }

    @Test
    void withoutALimitPausesOfTwoMinutesAreCountedAndANewCoordinatorKeepsTheCount() {
        job.settings = HangSettings.DEFAULTS;
        job.train(10);
        for (int seconds : List.of(119, 120, 130)) {
            job.pause(seconds, HUNG);
            job.train(10);
        }
        job.detector = new HangDetector(LearntLimit.NONE, clock(), job.nowMillis);
        job.train(1);

        assertThat(job.burnt).isFalse();
        assertThat(clock())
                .isEqualTo(new ClockReading(
                        Optional.of(new ClockReading.Work(409_000, 0)),
                        true,
                        0,
                        0,
                        260,
                        2,
                        130_000,
                        true,
                        Hindrance.NONE));
    }

    @Test
    void hangThatEndsWithTheTimeoutOfTheWaitingRanksIsNotCounted() {
        job.settings = HangSettings.DEFAULTS;
        job.train(10);
        job.pause(600, HUNG);
        Arrays.fill(job.movedMillis, 0, 2, job.nowMillis + 1_000);
        job.pause(10, ALL_COMPUTE);

        assertThat(clock().longestLifelessMillis()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, data.py:88, 20, 20", "20, data.py:88, 40, 40", "20, other.py:1, 20, 20", "0, other.py:1, 10, 0"})
    void limitIsDoubledOnlyAtThePlaceOfAnEarlierRestart(int floor, String earlier, int limit, int newFloor) {
        job.settings = new HangSettings(2, 0, 0, 10, new LearntLimit(floor, List.of(earlier)));
        job.train(10);

        assertThat(assertBurnsAfter(limit, HUNG).lifeless())
                .hasValue(new BurnCause.Lifeless("data.py:88", limit, newFloor));
    }

    @ParameterizedTest
    @CsvSource({"0, data.py:88, 40", "0, other.py:1, 10", "50, data.py:88, 50"})
    void operatorsTrialSetsTheLimitAtItsPlacesAndRaisesNoFloor(int floor, String earlier, int limit) {
        job.settings = new HangSettings(2, 0, 0, 10, new LearntLimit(floor, List.of(earlier), OptionalInt.of(40)));
        job.train(10);

        assertThat(assertBurnsAfter(limit, HUNG).lifeless())
                .hasValue(new BurnCause.Lifeless("data.py:88", limit, floor));
    }

    @Test
    void limitReturnsWithinTheEpochWhenTheOperatorEndsTheTrial() {
        job.settings = new HangSettings(2, 0, 0, 10, new LearntLimit(0, List.of("data.py:88"), OptionalInt.of(40)));
        job.train(10);
        job.settings = new HangSettings(2, 0, 0, 10, new LearntLimit(0, List.of(), OptionalInt.of(0)));

        assertBurnsAfter(10, HUNG);
    }

    @Test
    void lifelessStartIsTimedAndLearntButNeverBurns() {
        job.train(3);
        job.pause(50, HUNG);
        assertThat(clock().lifelessStartMillis()).isEqualTo(50_000);
        assertThat(clock().work()).isEmpty();
        job.train(10);
        assertThat(clock().learntSeconds()).isEqualTo(100);
        assertThat(job.burnt).isFalse();
    }

    @Test
    void startWithoutRanksIsLifelessOnlySinceTheEpochBegan() {
        for (job.nowMillis = 0; job.nowMillis <= 30_000; job.nowMillis += 1_000) {
            Arrays.fill(
                    job.posted,
                    new RankSample(Nanos.ofMillis(job.nowMillis), 0, 0, List.of(), OptionalLong.of(500_000), 0));
            job.sample();
        }
        assertThat(clock().lifelessStartMillis()).isEqualTo(30_000);
    }

    @Test
    void jobThatHangsAfterAFewFastStepsBurns() {
        job.train(1);
        assertBurnsAfter(10, HUNG.replace("@world", "@world#8"));

        assertThat(clock().lifelessStartMillis()).isZero();
    }

    @Test
    void workRunsFromTheFirstStepAfterASlowLoadToTheLastEvenIfTheRanksVanish() {
        job.train(2);
        job.pause(20, ALL_COMPUTE);
        job.train(11);
        assertThat(job.progress.after(500).clock().work()).hasValue(new ClockReading.Work(10_500, 0));
        job.pause(3, HUNG);
        job.postingMembers = 0;
        job.pause(27, HUNG);
        assertThat(job.progress.after(500).clock().work()).hasValue(new ClockReading.Work(40_500, 30_500));
    }
}
