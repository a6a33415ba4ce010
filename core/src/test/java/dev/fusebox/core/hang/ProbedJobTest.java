package dev.fusebox.core.hang;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.DetectorKind;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.HangSettings;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two members with two ranks each, from their samples to the report. A hang burns after 60 s, a wait of all after 30 s. */
class ProbedJobTest {
    private static final String HUNG = "all_reduce@world all_reduce@world all_reduce@world working";
    private static final String ALL_WAIT = "barrier@world barrier@world recv barrier@world";
    private static final String ALL_COMPUTE = "working working working working";

    private final List<OwnActivity> members = List.of(new OwnActivity(id(0)), new OwnActivity(id(1)));
    private final HangDetector detector = new HangDetector();
    private final PauseHistory[] pauses = {PauseHistory.NONE, PauseHistory.NONE};
    private final RankSample[] posted = {RankSample.NONE, RankSample.NONE};
    private final long[] steps = {-1, -1};
    private final long[] movedMillis = new long[4];
    private HangSettings settings = new HangSettings(2, 60, 30);
    private Progress progress = Progress.UNKNOWN;
    private List<Integer> ranksInBusyGroup = List.of();
    private boolean mainThreadsMove;
    private int postingMembers = 2;
    private int samplingMembers = 2;
    private long nowMillis;
    private long delayMillis;
    private boolean burnt;

    private static MemberId id(int member) {
        return new MemberId("m" + member);
    }

    private void train(int seconds) {
        for (int i = 0; i < seconds; i++) {
            Arrays.fill(movedMillis, nowMillis + 1_000);
            pause(1, "moving moving moving moving");
        }
    }

    private void pause(int seconds, String ranks) {
        for (int i = 0; i < seconds; i++) {
            nowMillis += 1_000;
            List<RankSample.Entry> entries =
                    TestingRanks.parse(ranks).stream().map(this::entry).toList();
            for (int m = 0; m < postingMembers; m++) {
                posted[m] = new RankSample(Nanos.ofMillis(nowMillis), 4, 0, entries.subList(2 * m, 2 * m + 2));
            }
            sample();
        }
    }

    private RankSample.Entry entry(RankProcess process) {
        long still = nowMillis - delayMillis - movedMillis[process.rank()];
        return new RankSample.Entry(
                process,
                Map.of("world", still, "busy", ranksInBusyGroup.contains(process.rank()) ? 0 : still),
                mainThreadsMove ? 0 : still);
    }

    private void sample() {
        Roster roster = new Roster(
                new GroupEpoch("g", 1),
                1,
                IntStream.range(0, 2)
                        .mapToObj(m -> new RosterMember(id(m), "trainer-" + m, "", "", "", 1))
                        .toList(),
                new DetectionSettings(
                        DetectorKind.PHI_ACCRUAL, 1_000, 200, 8_000, 5, 3, 250, 30, false, 2_000, settings),
                Fate.NOTIFY,
                false);
        long nanos = Nanos.ofMillis(nowMillis);
        for (int m = 0; m < samplingMembers; m++) {
            Optional<Sample.Step> step =
                    Optional.of(new Sample.Step(steps[m], nanos, 0, 0)).filter(s -> s.number() >= 0);
            members.get(m)
                    .update(
                            new Sample(nanos, List.of(), Optional.empty(), step, posted[m]),
                            roster,
                            detector.sideGroups());
            pauses[m] = pauses[m].with(detector.lastRecord(), id(m));
            detector.record(members.get(m).report(pauses[m], Diagnosis.NONE, nanos), nowMillis);
        }
        progress = detector.evaluate(roster, member -> false, nowMillis);
        burnt |= detector.dueBurn(id(0)).isPresent();
    }

    private String report() {
        return progress.hang().map(Hang::text).orElse("");
    }

    private void stepUntilFirstMemberIsBehind(Runnable oneSecond) {
        for (int step = 1; step <= 10; step++) {
            steps[0] = step;
            steps[1] = step + 1L;
            oneSecond.run();
        }
    }

    @Test
    void hungRankIsReportedAfterTwoSecondsAndBurnsAfterItsOwnSetting() {
        train(10);
        pause(2, HUNG);
        assertThat(report())
                .isEqualTo(
                        "No progress for 2 s. Rank 3 (trainer-1, process 413) is in `data.py:88`; 3 ranks wait in `all_reduce`.");
        assertThat(progress.hang().orElseThrow().processes())
                .containsExactly(new Hang.HungProcess(id(1), 3, 413, "data.py:88"));
        pause(57, HUNG);
        assertThat(burnt).isFalse();
        pause(1, HUNG);
        assertThat(burnt).isTrue();
    }

    @Test
    void jobInWhichAllWaitGetsAHintAndBurnsAfterItsOwnSetting() {
        train(10);
        pause(4, ALL_WAIT);
        assertThat(report()).isEmpty();
        pause(25, ALL_WAIT);
        assertThat(progress.state()).isEqualTo(Progress.State.NO_MEMBER_NAMED);
        assertThat(report())
                .endsWith(
                        "All 4 ranks wait, 3 of them in `barrier`. Hint: only rank 2 (trainer-1, process 412) is in `recv.py:1`.");
        assertThat(burnt).isFalse();
        pause(1, ALL_WAIT);
        assertThat(burnt).isTrue();
    }

    @Test
    void jobInWhichAllWaitDoesNotBurnWithoutItsSetting() {
        settings = new HangSettings(2, 60, 0);
        train(10);
        pause(200, ALL_WAIT);

        assertThat(burnt).isFalse();
    }

    @Test
    void momentAtTheEndOfALongComputationNeitherNamesNorBurns() {
        train(10);
        pause(200, ALL_COMPUTE);
        pause(2, HUNG);
        assertThat(report()).isEmpty();
        pause(10, HUNG);
        pause(10, ALL_WAIT);
        assertThat(burnt).isFalse();
    }

    @Test
    void lastRankOfALongComputationGetsHalfAsLongAgain() {
        train(10);
        pause(40, ALL_COMPUTE);
        Arrays.fill(movedMillis, 0, 3, nowMillis + 1_000);
        pause(19, HUNG);
        assertThat(report()).isEmpty();
        pause(4, HUNG);
        assertThat(report()).contains("Rank 3");
    }

    @Test
    void secondCheckpointIsNotReported() {
        train(10);
        pause(20, HUNG);
        train(5);
        pause(25, HUNG);
        assertThat(progress.state()).isEqualTo(Progress.State.PROGRESSING);
        pause(1, HUNG);
        assertThat(report()).contains("Rank 3");
    }

    @Test
    void pauseAtTheStartIsReportedAfterAMinuteAndNeverBurns() {
        train(2);
        pause(59, HUNG);
        assertThat(progress.state()).isEqualTo(Progress.State.LEARNING);
        pause(200, HUNG);
        assertThat(report()).contains("Rank 3");
        assertThat(burnt).isFalse();
    }

    @Test
    void memberWhoseProbesFallSilentLetsNothingBeNamedOrBurnt() {
        train(10);
        pause(5, HUNG);
        postingMembers = 1;
        pause(200, HUNG);

        assertThat(progress.state()).isEqualTo(Progress.State.NO_TRAFFIC);
        assertThat(burnt).isFalse();
    }

    @Test
    void sideGroupHidesAHangOnlyForLongerThanABackwardPass() {
        ranksInBusyGroup = List.of(0, 1, 2, 3);
        String secondMemberHangs = "barrier@world barrier@world working working";
        train(10);
        pause(19, secondMemberHangs);
        assertThat(progress.state()).isEqualTo(Progress.State.PROGRESSING);
        pause(6, secondMemberHangs);
        assertThat(report()).contains("Rank 2", "rank 3");
    }

    @Test
    void ranksThatEvaluateInTheirOwnGroupWhileOthersWaitMakeProgress() {
        ranksInBusyGroup = List.of(2, 3);
        train(10);
        pause(200, "barrier@world barrier@world working working");

        assertThat(progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @Test
    void collectiveThatStaysOpenWhileMainThreadsTrainIsNoPause() {
        ranksInBusyGroup = List.of(0, 1, 2, 3);
        mainThreadsMove = true;
        train(10);
        pause(200, HUNG);

        assertThat(progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @ParameterizedTest
    @ValueSource(strings = {ALL_WAIT, ALL_COMPUTE})
    void probesOverruleTheLowestStep(String ranks) {
        stepUntilFirstMemberIsBehind(() -> train(1));
        pause(10, ranks);

        assertThat(progress.state()).isEqualTo(Progress.State.NO_MEMBER_NAMED);
    }

    @Test
    void stepsDecideIfTheProbesCannotTell() {
        stepUntilFirstMemberIsBehind(() -> train(1));
        pause(6, "moving moving moving moving");

        assertThat(report()).contains("1 member waits for trainer-0");
        pause(60, "moving moving moving moving");
        assertThat(burnt).isTrue();
    }

    @Test
    void stepsDecideIfTheJobBypassesItsProcessGroups() {
        train(1);
        stepUntilFirstMemberIsBehind(() -> pause(1, ALL_COMPUTE));
        pause(2, ALL_COMPUTE);

        assertThat(report()).contains("1 member waits for trainer-0");
    }

    @Test
    void rendezvousIsReportedAfterAMinuteAndNeverBurns() {
        for (nowMillis = 1_000; nowMillis < 200_000; nowMillis += 1_000) {
            posted[0] = new RankSample(Nanos.ofMillis(nowMillis), 0, nowMillis, List.of());
            sample();
            assertThat(progress.hang().isPresent()).isEqualTo(nowMillis >= 60_000);
        }
        assertThat(report()).endsWith("rendezvous: 1 of 2 members waits in it. Not in it: trainer-1.");
        assertThat(burnt).isFalse();
    }

    @Test
    void pauseIsLearntEvenIfTheProbesDoNotLook() {
        train(10);
        pause(20, "moving moving moving moving");
        train(2);
        pause(20, "moving moving moving moving");

        assertThat(progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @Test
    void reportThatArrivesLateIsNoProgress() {
        train(10);
        pause(6, HUNG);
        postingMembers = 0;
        pause(2, HUNG);
        postingMembers = 2;
        delayMillis = 2_500;
        pause(1, HUNG);

        assertThat(report()).startsWith("No progress for 9 s. Rank 3");
    }

    @Test
    void reportOutlastsAShortGapInItsEvidenceWithoutBurning() {
        train(10);
        pause(55, HUNG);
        postingMembers = 1;
        pause(8, HUNG);
        assertThat(report()).contains("Rank 3");
        postingMembers = 2;
        pause(10, ALL_COMPUTE);
        assertThat(report()).isEmpty();
        assertThat(burnt).isFalse();
    }

    @Test
    void burnWaitsUntilEveryMemberHasConfirmedThePause() {
        train(10);
        pause(59, HUNG);
        samplingMembers = 1;
        pause(3, HUNG);

        assertThat(burnt).isFalse();
    }

    @Test
    void burnIsNoLongerDueOnceItsEvidenceIsGone() {
        train(10);
        pause(60, HUNG);
        pause(1, ALL_COMPUTE);

        assertThat(detector.dueBurn(id(0))).isEmpty();
    }

    @Test
    void reportFromAnEarlierPauseNamesNoRank() {
        train(10);
        pause(1, ALL_COMPUTE);
        samplingMembers = 1;
        train(1);
        pause(3, HUNG);

        assertThat(report()).isEmpty();
    }

    @Test
    void movementBetweenTwoLateReportsEndsThePause() {
        train(10);
        pause(20, HUNG);
        Arrays.fill(movedMillis, nowMillis - 1_000);
        pause(1, HUNG);

        assertThat(progress.state()).isEqualTo(Progress.State.PROGRESSING);
    }

    @Test
    void newProcessesInTheSameEpochAreAtTheirStartAgain() {
        train(10);
        RankSample first = posted[0];
        posted[0] = posted[1];
        posted[1] = first;
        sample();

        assertThat(progress.state()).isEqualTo(Progress.State.LEARNING);
    }

    @Test
    void textFollowsANamedRankOnlyEveryTenSeconds() {
        train(10);
        pause(3, HUNG);
        pause(3, HUNG.replace("working", "stopped"));
        assertThat(report()).contains("data.py:88");
        pause(7, HUNG.replace("working", "stopped"));
        assertThat(report()).contains("is stopped");
    }

    @Test
    void spareMemberInTheRendezvousOfARunningJobIsNotReported() {
        train(10);
        posted[0] = new RankSample(Nanos.ofMillis(nowMillis), 0, 90_000, List.of());
        sample();

        assertThat(report()).isEmpty();
    }
}
