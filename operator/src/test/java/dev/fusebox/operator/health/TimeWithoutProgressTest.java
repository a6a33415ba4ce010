package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.api.v1alpha1.FailureGroupStatus;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.WorkloadState;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.status.StatusComposer;
import dev.fusebox.proto.v1.CommandFailure.Symptom;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.ProgressReport.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the time lost in the status of a job that reports no steps, and has worked for an hour. Times are seconds. */
class TimeWithoutProgressTest {
    private static final int HOUR = 3_600;

    private final VirtualCluster cluster = VirtualCluster.intact(3);
    private FailureGroupStatus status = new FailureGroupStatus();
    private List<Integer> members = List.of(0, 1, 2);

    @BeforeEach
    void work() {
        pass(0);
        after(HOUR, workedFor(HOUR));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void crashCostsTheProgramsStartAlsoUnderANewLeader(boolean newLeader) {
        restartIn(3);
        after(5, report(State.PROGRESSING));
        if (newLeader) {
            changeLeader();
        }
        after(24, workedFor(4));

        assertInterruptedOnceFor(28, true);
    }

    @Test
    void timelineSpansTheInterruptionAlsoAfterASecondBurn() {
        after(10, workedFor(HOUR).setIdleMilliseconds(6_000));
        restartIn(3);
        pass(10);
        restartIn(3);
        after(24, workedFor(4));

        assertInterruptedOnceFor(42, true);
        assertThat(status.incidents.getFirst().timeline)
                .map(point -> point.event + " " + point.milliseconds)
                .startsWith("LastProgress 0")
                .endsWith("FirstProgress 42000");
    }

    @ParameterizedTest
    @CsvSource({"6, 9", "60, 3"})
    void errorBeginsTheInterruptionUnlessTheJobProgressedAfterIt(int age, int lost) {
        pass(8);
        var failure = FailingEpoch.failure(Symptom.RAISED, 1, age * 1_000, "ValueError");
        new FailingEpoch(cluster).after(List.of(FailingEpoch.burnsAndReports(0, failure)));
        restartIn(3);
        after(0, workedFor(0));

        assertInterruptedOnceFor(lost, true);
    }

    @Test
    void shortPauseInAnOldReportIsTakenToBeOver() {
        after(10, workedFor(HOUR).setIdleMilliseconds(2_000));
        pass(8);
        restartIn(3);
        after(0, workedFor(0));

        assertInterruptedOnceFor(3, true);
    }

    @Test
    void trafficThatEndedLongAgoGivesALowerLimit() {
        after(10, workedFor(HOUR).clearRanksWatched().setIdleMilliseconds(3_000_000));
        restartIn(3);

        assertInterruptedOnceFor(3, false);
    }

    @Test
    void jobThatShowsNothingForHalfAnHourCountsUntilItWasLastKnownToWait() {
        restartIn(3);
        after(600, report(State.NO_TRAFFIC).clearRanksWatched().setLifelessStartMilliseconds(1));
        pass(1_799);
        assertThat(status.timeLost.ongoing).isNotNull();
        pass(1);

        assertInterruptedOnceFor(603, false);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recreatedPodsContinueTheInterruptionAndTheRunTime(boolean newLeader) {
        loseAllPodsIn(10);
        if (newLeader) {
            changeLeader();
        }
        recreatePodsAfter(100);
        after(20, workedFor(0));

        assertInterruptedOnceFor(190, true);
        assertThat(status.runTime.seconds).isEqualTo(HOUR + 10);
        assertThat(Instant.parse(status.runTime.since)).isEqualTo(wall().minusSeconds(180));
    }

    @ParameterizedTest
    @CsvSource({"SUSPENDED, 100", "UNKNOWN, 601"})
    void podsThatReturnAfterASuspensionOrMuchLaterContinueNothing(WorkloadState workload, int seconds) {
        loseAllPodsIn(20);
        cluster.controller.workload(workload);
        recreatePodsAfter(seconds);

        assertInterruptedOnceFor(20, true);
    }

    @Test
    void hangWithoutABurnHasASumOfItsOwn() {
        String since = wall().toString();
        after(5, hungFor(5));
        after(10, hungFor(15).setHangMilliseconds(5_000));
        assertThat(status.hang).extracting("since", "seconds").containsExactly(since, 15L);
        after(7, workedFor(HOUR));

        assertThat(status.hang).isNull();
        assertThat(status.timeLost.seconds).isZero();
        assertThat(status.timeLost.hangs).extracting("count", "seconds").containsExactly(1L, 22L);
        assertThat(status.timeLost.hangs.recent.getFirst().since).isEqualTo(since);
    }

    @Test
    void hangsBeforeABurnAndInTheRestartCountOnlyAsTheInterruption() {
        after(118, hungFor(118));
        after(2, workedFor(HOUR).setState(State.NO_TRAFFIC).setIdleMilliseconds(120_000));
        restartIn(3);
        after(70, report(State.NO_MEMBER_NAMED).setHangMilliseconds(60_000));
        after(7, workedFor(0));

        assertInterruptedOnceFor(200, true);
        assertThat(status.timeLost.hangs).isNull();
    }

    @Test
    void ordinaryPauseAfterAHangEndsThatHang() {
        after(3, hungFor(3));
        after(5, workedFor(HOUR).setIdleMilliseconds(4_000));

        assertThat(status.hang).isNull();
    }

    @Test
    void hangThatIsReportedAgainAfterAGapCountsNoSecondTwice() {
        after(20, hungFor(20));
        pass(25);
        assertThat(status.hang).isNull();
        after(15, hungFor(60));
        after(0, workedFor(HOUR));

        assertThat(status.timeLost.hangs.seconds).isEqualTo(60);
    }

    @ParameterizedTest
    @CsvSource({"0, 20", "5, 25", "620, 620"})
    void newLeaderCountsOnlyTheTimeForWhichAHangWasReported(int reported, int sum) {
        after(20, hungFor(20));
        cluster.nowNanos += 600_000_000_000L;
        changeLeader();
        after(0, hungFor(reported));
        after(0, workedFor(HOUR));

        assertThat(status.timeLost.hangs.seconds).isEqualTo(sum);
    }

    @Test
    void hangStillCountsIfItsJobIsSuspended() {
        after(500, hungFor(500));
        cluster.controller.workload(WorkloadState.SUSPENDED);
        new FailingEpoch(cluster)
                .after(List.of(
                        FailingEpoch.deleted(0), FailingEpoch.signals(0, "it was told to end, so all members save")));
        pass(0);

        assertThat(status.timeLost).extracting("interruptions", "hangs.seconds").containsExactly(0L, 500L);
    }

    @Test
    void statusKeepsTheLatestTenHangs() {
        for (int hang = 0; hang < 12; hang++) {
            after(10, hungFor(5));
            after(0, workedFor(HOUR));
        }

        assertThat(status.timeLost.hangs.seconds).isEqualTo(60);
        assertThat(status.timeLost.hangs.recent).hasSize(10);
    }

    private void assertInterruptedOnceFor(long seconds, boolean measured) {
        assertThat(status.timeLost)
                .extracting("interruptions", "seconds", "lastSeconds", "measuredInterruptions", "ongoing", "remainder")
                .containsExactly(1L, seconds, seconds, measured ? 1L : null, null, null);
    }

    private ProgressReport.Builder report(State state) {
        return ProgressReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(cluster.controller.epoch()))
                .setState(state)
                .setRanksWatched(true);
    }

    private ProgressReport.Builder workedFor(long seconds) {
        return report(State.PROGRESSING).setIdleMilliseconds(0).setSinceFirstProgressMilliseconds(seconds * 1_000);
    }

    private ProgressReport.Builder hungFor(long seconds) {
        return workedFor(HOUR)
                .setState(State.NO_MEMBER_NAMED)
                .setIdleMilliseconds(seconds * 1_000)
                .setHangMilliseconds(seconds * 1_000);
    }

    private void after(long seconds, ProgressReport.Builder report) {
        pass(seconds);
        cluster.controller.progressReported(report.build(), cluster.nowNanos);
        pass(0);
    }

    private void pass(long seconds) {
        status = StatusComposer.compose(cluster.run(seconds * 1_000), Optional.of(status), wall());
    }

    private Instant wall() {
        return Instant.EPOCH.plusNanos(cluster.nowNanos);
    }

    private void reportAll(FuseState fuse) {
        members.forEach(member -> cluster.agentStates.onContact(uid(member), cluster.nowNanos));
        members.forEach(member -> cluster.report(member, cluster.controller.epoch(), fuse));
        pass(0);
    }

    private void restartIn(long seconds) {
        reportAll(FuseState.BURNT);
        formIn(seconds);
    }

    private void formIn(long seconds) {
        pass(seconds);
        pass(0);
        reportAll(FuseState.INTACT);
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.INTACT);
    }

    private void loseAllPodsIn(long seconds) {
        reportAll(FuseState.BURNT);
        cluster.pods.clear();
        pass(seconds);
    }

    /** The pods of a JobSet's next attempt form an epoch a minute after they have appeared. */
    private void recreatePodsAfter(long seconds) {
        pass(seconds);
        members = List.of(3, 4, 5);
        Map<String, String> labels = Map.of("app", "cart", "jobset.sigs.k8s.io/restart-attempt", "1");
        for (int member : members) {
            cluster.pod(member, true, false);
            cluster.pods.computeIfPresent(
                    uid(member),
                    (uid, pod) -> TestingPod.like(pod).labels(labels).fact());
            cluster.attach(member);
        }
        pass(0);
        formIn(60);
    }

    private void changeLeader() {
        GroupState state = cluster.state();
        RestoredStatus stored = new RestoredStatus(
                state.life(), state.incidents(), List.of(), state.timeLost(), false, Optional.empty(), Attempts.EMPTY);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
    }
}
