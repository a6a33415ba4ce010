package dev.fusebox.core.hang;

import static dev.fusebox.core.hang.TestingJob.ALL_COMPUTE;
import static dev.fusebox.core.hang.TestingJob.ALL_WAIT;
import static dev.fusebox.core.hang.TestingJob.HUNG;
import static dev.fusebox.core.hang.TestingJob.id;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.time.Nanos;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A hang burns after 60 s, a wait of all after 30 s. */
class ProbedJobTest {
    private final TestingJob job = new TestingJob();

    @Test
    void hungRankIsReportedAfterTwoSecondsAndBurnsAfterItsOwnSetting() {
        job.train(10);
        job.pause(2, HUNG);
        assertThat(job.report())
                .isEqualTo(
                        "No progress for 2 s. Rank 3 (trainer-1, process 413) is in `data.py:88`; 3 ranks wait in `all_reduce`.");
        assertThat(job.progress.hang().orElseThrow().processes())
                .containsExactly(new Hang.HungProcess(id(1), 3, 413, "data.py:88"));
        job.pause(57, HUNG);
        assertThat(job.burnt).isFalse();
        job.pause(1, HUNG);
        assertThat(job.burnt).isTrue();
    }

    @Test
    void jobInWhichAllWaitGetsAHintAndBurnsAfterItsOwnSetting() {
        job.train(10);
        job.pause(4, ALL_WAIT);
        assertThat(job.report()).isEmpty();
        job.pause(25, ALL_WAIT);
        assertThat(job.progress.state()).isEqualTo(Progress.State.NO_MEMBER_NAMED);
        assertThat(job.report())
                .endsWith(
                        "All 4 ranks wait, 3 of them in `barrier`. Hint: only rank 2 (trainer-1, process 412) is in `recv.py:1`.");
        assertThat(job.burnt).isFalse();
        job.pause(1, ALL_WAIT);
        assertThat(job.burnt).isTrue();
    }

    @Test
    void jobInWhichAllWaitDoesNotBurnWithoutItsSetting() {
        job.settings = new HangSettings(2, 60, 0);
        job.train(10);
        job.pause(200, ALL_WAIT);

        assertThat(job.burnt).isFalse();
    }

    @Test
    void momentAtTheEndOfALongComputationNeitherNamesNorBurns() {
        job.train(10);
        job.pause(200, ALL_COMPUTE);
        job.pause(2, HUNG);
        assertThat(job.report()).isEmpty();
        job.pause(10, HUNG);
        job.pause(10, ALL_WAIT);
        assertThat(job.burnt).isFalse();
    }

    @Test
    void lastRankOfALongComputationGetsHalfAsLongAgain() {
        job.train(10);
        job.pause(40, ALL_COMPUTE);
        Arrays.fill(job.movedMillis, 0, 3, job.nowMillis + 1_000);
        job.pause(19, HUNG);
        assertThat(job.report()).isEmpty();
        job.pause(4, HUNG);
        assertThat(job.report()).contains("Rank 3");
    }

    @Test
    void secondCheckpointIsNotReported() {
        job.train(10);
        job.pause(20, HUNG);
        job.train(5);
        job.pause(25, HUNG);
        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
        job.pause(1, HUNG);
        assertThat(job.report()).contains("Rank 3");
    }

    @Test
    void pauseAtTheStartIsReportedAfterAMinuteAndNeverBurns() {
        job.train(2);
        job.pause(59, HUNG);
        assertThat(job.progress.state()).isEqualTo(Progress.State.LEARNING);
        job.pause(200, HUNG);
        assertThat(job.report()).contains("Rank 3");
        assertThat(job.burnt).isFalse();
    }

    @Test
    void memberWhoseProbesFallSilentLetsNothingBeNamedOrBurnt() {
        job.train(10);
        job.pause(5, HUNG);
        job.postingMembers = 1;
        job.pause(200, HUNG);

        assertThat(job.progress.state()).isEqualTo(Progress.State.NO_TRAFFIC);
        assertThat(job.burnt).isFalse();
    }

    @Test
    void sideGroupHidesAHangOnlyForLongerThanABackwardPass() {
        job.ranksInBusyGroup = List.of(0, 1, 2, 3);
        String secondMemberHangs = "barrier@world barrier@world working working";
        job.train(10);
        job.pause(19, secondMemberHangs);
        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
        job.pause(6, secondMemberHangs);
        assertThat(job.report()).contains("Rank 2", "rank 3");
    }

    @Test
    void ranksThatEvaluateInTheirOwnGroupWhileOthersWaitMakeProgress() {
        job.ranksInBusyGroup = List.of(2, 3);
        job.train(10);
        job.pause(200, "barrier@world barrier@world working working");

        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @Test
    void collectiveThatStaysOpenWhileMainThreadsTrainIsNoPause() {
        job.ranksInBusyGroup = List.of(0, 1, 2, 3);
        job.mainThreadsMove = true;
        job.train(10);
        job.pause(200, HUNG);

        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @ParameterizedTest
    @ValueSource(strings = {ALL_WAIT, ALL_COMPUTE})
    void probesOverruleTheLowestStep(String ranks) {
        job.stepUntilFirstMemberIsBehind(() -> job.train(1));
        job.pause(10, ranks);

        assertThat(job.progress.state()).isEqualTo(Progress.State.NO_MEMBER_NAMED);
    }

    @Test
    void stepsDecideIfTheProbesCannotTell() {
        job.stepUntilFirstMemberIsBehind(() -> job.train(1));
        job.pause(6, "moving moving moving moving");

        assertThat(job.report()).contains("1 member waits for trainer-0");
        job.pause(60, "moving moving moving moving");
        assertThat(job.burnt).isTrue();
    }

    @Test
    void stepsDecideIfTheJobBypassesItsProcessGroups() {
        job.train(1);
        job.stepUntilFirstMemberIsBehind(() -> job.pause(1, ALL_COMPUTE));
        job.pause(2, ALL_COMPUTE);

        assertThat(job.report()).contains("1 member waits for trainer-0");
    }

    @Test
    void rendezvousIsReportedAfterAMinuteAndNeverBurns() {
        for (job.nowMillis = 1_000; job.nowMillis < 200_000; job.nowMillis += 1_000) {
            job.posted[0] = new RankSample(Nanos.ofMillis(job.nowMillis), 0, job.nowMillis, List.of());
            job.sample();
            assertThat(job.progress.hang().isPresent()).isEqualTo(job.nowMillis >= 60_000);
        }
        assertThat(job.report()).endsWith("rendezvous: 1 of 2 members waits in it. Not in it: trainer-1.");
        assertThat(job.burnt).isFalse();
    }

    @Test
    void pauseIsLearntEvenIfTheProbesDoNotLook() {
        job.train(10);
        job.pause(20, "moving moving moving moving");
        job.train(2);
        job.pause(20, "moving moving moving moving");

        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @Test
    void reportThatArrivesLateIsNoProgress() {
        job.train(10);
        job.pause(6, HUNG);
        job.postingMembers = 0;
        job.pause(2, HUNG);
        job.postingMembers = 2;
        job.delayMillis = 2_500;
        job.pause(1, HUNG);

        assertThat(job.report()).startsWith("No progress for 9 s. Rank 3");
    }

    @Test
    void reportOutlastsAShortGapInItsEvidenceWithoutBurning() {
        job.train(10);
        job.pause(55, HUNG);
        job.postingMembers = 1;
        job.pause(8, HUNG);
        assertThat(job.report()).contains("Rank 3");
        job.postingMembers = 2;
        job.pause(10, ALL_COMPUTE);
        assertThat(job.report()).isEmpty();
        assertThat(job.burnt).isFalse();
    }

    @Test
    void burnWaitsUntilEveryMemberHasConfirmedThePause() {
        job.train(10);
        job.pause(59, HUNG);
        job.samplingMembers = 1;
        job.pause(3, HUNG);

        assertThat(job.burnt).isFalse();
    }

    @Test
    void burnIsNoLongerDueOnceItsEvidenceIsGone() {
        job.train(10);
        job.pause(60, HUNG);
        job.pause(1, ALL_COMPUTE);

        assertThat(job.detector.dueBurn(id(0))).isEmpty();
    }

    @Test
    void reportFromAnEarlierPauseNamesNoRank() {
        job.train(10);
        job.pause(1, ALL_COMPUTE);
        job.samplingMembers = 1;
        job.train(1);
        job.pause(3, HUNG);

        assertThat(job.report()).isEmpty();
    }

    @Test
    void movementBetweenTwoLateReportsEndsThePause() {
        job.train(10);
        job.pause(20, HUNG);
        Arrays.fill(job.movedMillis, job.nowMillis - 1_000);
        job.pause(1, HUNG);

        assertThat(job.progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @Test
    void moveThatOneProbeNoticesLateEndsTheReportUntilThePauseIsUnusualAgain() {
        job.train(10);
        job.pause(3, "all_reduce@world all_reduce@world silent working");
        assertThat(job.report()).contains("Rank 3");
        job.movedMillis[2] = job.nowMillis + 1_000;
        job.pause(1, HUNG);
        assertThat(job.report()).isEmpty();
        job.pause(5, HUNG);
        assertThat(job.report()).startsWith("No progress for 5 s. Rank 3");
    }

    @Test
    void newProcessesInTheSameEpochAreAtTheirStartAgain() {
        job.train(10);
        RankSample first = job.posted[0];
        job.posted[0] = job.posted[1];
        job.posted[1] = first;
        job.sample();

        assertThat(job.progress.state()).isEqualTo(Progress.State.LEARNING);
    }

    @Test
    void textFollowsANamedRankOnlyEveryTenSeconds() {
        job.train(10);
        job.pause(3, HUNG);
        job.pause(3, HUNG.replace("working", "stopped"));
        assertThat(job.report()).contains("data.py:88");
        job.pause(7, HUNG.replace("working", "stopped"));
        assertThat(job.report()).contains("is stopped");
    }

    @Test
    void spareMemberInTheRendezvousOfARunningJobIsNotReported() {
        job.train(10);
        job.posted[0] = new RankSample(Nanos.ofMillis(job.nowMillis), 0, 90_000, List.of());
        job.sample();

        assertThat(job.report()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"recv working working working", "recv moving moving moving"})
    void pauseInWhichSomeRankWaitsIsReportedWithoutANameAndMeetsNeitherLimit(String ranks) {
        job.train(10);
        job.pause(4, ranks);
        assertThat(job.report()).isEmpty();
        job.pause(1, ranks);
        assertThat(job.report()).endsWith("1 rank waits in `recv`. None of the 4 ranks stands out as the cause.");
        job.pause(200, ranks);
        assertThat(job.burnt).isFalse();
    }

    @Test
    void secondCheckpointIsNotReportedWhileItsRankHasNoNameYet() {
        job.train(10);
        job.pause(20, HUNG);
        job.train(5);
        job.pause(20, HUNG.replace("working", "moving"));

        assertThat(job.report()).isEmpty();
    }

    @Test
    void jobWhoseTransfersMoveNoProcessGroupIsReportedAndBurnsWhenRanksWait() {
        job.train(1);
        job.stepUntilFirstMemberIsBehind(() -> job.pause(1, ALL_COMPUTE));
        job.pause(2, "wait wait wait working");
        assertThat(job.report()).contains("Rank 3");
        job.pause(58, "wait wait wait working");
        assertThat(job.burnt).isTrue();
    }
}
