package dev.fusebox.operator.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.incident.Hangs;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.ProgressReport;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when an interruption of a group of four begins and ends. */
class TimeLostTest {
    private final VirtualCluster cluster = VirtualCluster.intact(4);

    @Test
    void interruptionOfAJobWithoutStepsLastsFromTheBurnToTheNextIntactEpoch() {
        assertThat(cluster.run(60_000).timeLost()).isEqualTo(TimeLost.NONE);
        burn();
        assertThat(cluster.state().timeLost().ongoing()).isPresent();

        assertThat(reformAfter(3_000)).isEqualTo(once(3, 12));

        cluster.run(60_000);
        burn();
        assertThat(reformAfter(1_400)).isEqualTo(sums(2, 4, 18, 1, 0));
    }

    @Test
    void timeLostOfAJobWithoutStepsChangesOnlyWithTheFuseState() {
        burn();
        TimeLost atBurn = cluster.state().timeLost();
        assertThat(cluster.run(500).timeLost()).isEqualTo(atBurn);
        assertThat(cluster.run(9_500).fuse()).isEqualTo(Fuse.FORMING);
        assertThat(cluster.run(10_000).timeLost()).isEqualTo(atBurn);

        reportAll(FuseState.INTACT);
        assertThat(cluster.run(0).timeLost()).isEqualTo(once(20, 80));
        assertThat(cluster.run(60_000).timeLost()).isEqualTo(once(20, 80));
    }

    @Test
    void interruptionOfAJobWithStepsLastsUntilTheFirstStepOfALaterEpoch() {
        stepAfter(0, 100);
        stepAfter(10_000, 200);
        cluster.run(7_000);
        burn();
        assertThat(reformAfter(2_000).interruptions()).isZero();
        assertThat(report(progress()).interruptions()).as("traffic is no step").isZero();

        assertThat(stepAfter(5_000, 150)).isEqualTo(measured(7, 28));
    }

    @Test
    void interruptionBeginsBeforeTheBurnIfTheStepHadStoppedAdvancing() {
        stepAfter(0, 100);
        stepAfter(10_000, 100);
        stepAfter(10_000, 100);
        burn();
        reformAfter(2_000);

        assertThat(stepAfter(3_000, 100)).isEqualTo(measured(25, 100));
    }

    @Test
    void sameStepReportedTwiceWithinASecondDoesNotBackdateTheInterruption() {
        stepAfter(0, 100);
        stepAfter(1_000, 100);
        cluster.run(8_000);
        burn();
        reformAfter(2_000);

        assertThat(stepAfter(0, 100)).isEqualTo(measured(2, 8));
    }

    @Test
    void interruptionIncludesTheHangThatPrecededTheBurn() {
        report(hang(295_000));
        cluster.run(5_000);
        burn();
        assertThat(reformAfter(2_000)).isEqualTo(once(302, 1_208));

        burn();
        assertThat(reformAfter(2_000).lastSeconds()).as("in its own epoch only").isEqualTo(2);
    }

    @Test
    void interruptionExcludesAHangThatEndedBeforeTheBurn() {
        report(hang(30_000));
        report(progress());
        burn();

        assertThat(reformAfter(2_000).with(Hangs.NONE)).isEqualTo(once(2, 8));
    }

    @Test
    void waitOfAllRanksIsAnInterruptionOnlyIfABurnEndsIt() {
        report(hang(90_000).setState(ProgressReport.State.NO_MEMBER_NAMED));
        report(progress());
        assertThat(cluster.run(40_000).timeLost().with(Hangs.NONE)).isEqualTo(TimeLost.NONE);

        report(hang(30_000).setState(ProgressReport.State.NO_MEMBER_NAMED));
        burn();
        assertThat(reformAfter(2_000).with(Hangs.NONE)).isEqualTo(once(32, 128));
    }

    @Test
    void timeLostCapsAReportedHangAtThirtyDays() {
        report(hang(Long.MAX_VALUE));
        burn();

        assertThat(reformAfter(2_000).seconds()).isEqualTo(30 * 86_400 + 2);
    }

    @Test
    void secondBurnBeforeTheFirstStepExtendsTheSameInterruption() {
        stepAfter(0, 100);
        burn();
        reformAfter(2_000);
        burn();
        reformAfter(3_000);

        assertThat(stepAfter(1_000, 90)).isEqualTo(measured(6, 24));
    }

    @Test
    void timeLostCountsAPodDeletedBeforeTheBurnIfItIsReplaced() {
        cluster.pods.remove(VirtualCluster.uid(3));
        assertThat(cluster.run(100).roster()).hasSize(3);
        burn();
        cluster.pod(4, true, false);
        cluster.attach(4);
        cluster.run(1_000);
        cluster.report(4, 2, FuseState.INTACT);

        assertThat(reformAfter(1_000)).isEqualTo(once(2, 8));
    }

    @Test
    void interruptionEndsWhenTheGroupHasNoPodsLeft() {
        burn();
        cluster.pods.clear();
        TimeLost ended = cluster.run(5_000).timeLost();
        assertThat(ended).usingRecursiveComparison().ignoringFields("remainder").isEqualTo(once(5, 20));
        assertThat(cluster.run(60_000).timeLost()).isEqualTo(ended);
    }

    @Test
    void burnByAMemberThatFinishedItsWorkAddsNoTimeLost() {
        burn();
        cluster.pods.computeIfPresent(
                VirtualCluster.uid(1),
                (uid, pod) -> TestingPod.like(pod).finished(true).fact());
        assertThat(cluster.run(100).timeLost()).isEqualTo(TimeLost.NONE);

        cluster.pods.clear();
        assertThat(cluster.run(100).timeLost()).isEqualTo(TimeLost.NONE);
    }

    @Test
    void newLeaderCompletesAnOngoingInterruptionAndKeepsTheTimeLostTotal() {
        burn();
        reformAfter(2_000);
        stepAfter(0, 100);
        burn();
        cluster.run(500);
        changeLeader(cluster.state().timeLost(), false);
        reformAfter(9_500);

        assertThat(stepAfter(5_000, 90)).isEqualTo(sums(2, 17, 68, 15, 1));
    }

    @Test
    void newLeaderEndsAnInterruptionAtTheFirstStepIfTheStatusHasAStep() {
        changeLeader(TimeLost.NONE, true);
        burn();
        reformAfter(2_000);

        assertThat(stepAfter(5_000, 90)).isEqualTo(measured(7, 28));
    }

    @Test
    void burnStoredByAnEarlierReleaseAddsNoTimeLost() {
        burn();
        changeLeader(TimeLost.NONE, false);
        cluster.run(0);

        assertThat(reformAfter(2_000)).isEqualTo(TimeLost.NONE);
    }

    private static TimeLost once(long seconds, long memberSeconds) {
        return sums(1, seconds, memberSeconds, seconds, 0);
    }

    private static TimeLost measured(long seconds, long memberSeconds) {
        return sums(1, seconds, memberSeconds, seconds, 1);
    }

    private static TimeLost sums(long count, long seconds, long memberSeconds, long last, long measured) {
        return new TimeLost(
                count, seconds, memberSeconds, last, Optional.empty(), measured, Optional.empty(), Hangs.NONE);
    }

    private void changeLeader(TimeLost lost, boolean hasStep) {
        GroupState state = cluster.state();
        RestoredStatus stored = new RestoredStatus(
                state.life(), state.incidents(), List.of(), lost, hasStep, Optional.empty(), Attempts.EMPTY);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
    }

    private ProgressReport.Builder progress() {
        return ProgressReport.newBuilder()
                .setGroupEpoch(GroupEpoch.newBuilder().setEpoch(cluster.controller.epoch()))
                .setState(ProgressReport.State.PROGRESSING);
    }

    private ProgressReport.Builder hang(long milliseconds) {
        return progress().setState(ProgressReport.State.MEMBER_HANGS).setHangMilliseconds(milliseconds);
    }

    private TimeLost report(ProgressReport.Builder report) {
        cluster.controller.progressReported(report.build(), cluster.nowNanos);
        return cluster.run(0).timeLost();
    }

    private TimeLost stepAfter(long milliseconds, long step) {
        cluster.run(milliseconds);
        return report(progress().setStep(step));
    }

    private void reportAll(FuseState fuse) {
        IntStream.range(0, 4).forEach(member -> cluster.report(member, cluster.controller.epoch(), fuse));
    }

    private void burn() {
        reportAll(FuseState.BURNT);
        assertThat(cluster.run(0).fuse()).isEqualTo(Fuse.BURNT);
    }

    private TimeLost reformAfter(long milliseconds) {
        cluster.run(milliseconds);
        cluster.run(0);
        reportAll(FuseState.INTACT);
        assertThat(cluster.run(0).fuse()).isEqualTo(Fuse.INTACT);
        return cluster.state().timeLost();
    }
}
