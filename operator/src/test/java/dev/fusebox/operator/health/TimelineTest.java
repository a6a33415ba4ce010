package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.incident.IncidentDetails;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.Cause;
import dev.fusebox.proto.v1.CommandFailure;
import dev.fusebox.proto.v1.FirstStep;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.LostContact;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.ProgressReport;
import dev.fusebox.proto.v1.TimedStep;
import dev.fusebox.proto.v1.VerdictKind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TimelineTest extends SupervisedGroupFixture {
    @BeforeEach
    void train() {
        training(3);
    }

    @Test
    void freezeHasEveryPointFromTheLastStepToTheNextOne() {
        report(0, frozen().setToldAgeMilliseconds(5));
        cluster.run(10);
        report(2, frozen());
        cluster.run(90);
        report(1, burnt());
        reform();
        supervisors(RUNNING, 0, 1, 2);
        cluster.run(20);
        cluster.run(3_000);

        assertThat(firstStep(0, 2, 91, 300)).isTrue();

        assertThat(points())
                .containsExactly(
                        "LastProgress 0",
                        "LastHeard 85",
                        "Suspected 1985",
                        "FirstNotified 2385",
                        "Recorded 2390",
                        "LastNotified 2400",
                        "CommandsEnded 2490",
                        "NextEpoch 2490",
                        "Intact 12540",
                        "Whole 12540",
                        "CommandsStarted 12560",
                        "FirstStep 15260");
        assertThat(details().how()).isEqualTo("Frozen");
        assertThat(details().lastStep()).contains(100L);
        assertThat(details().resumedStep()).contains(91L);
    }

    @Test
    void epochWasIntactNoLaterThanItsFirstStep() {
        List.of(0, 1, 2).forEach(number -> report(number, frozen()));
        reform();
        firstStep(0, 2, 91, 40);

        assertThat(points()).endsWith("Intact 12410", "FirstStep 12410", "Whole 12450");
    }

    @Test
    void lastSignOfLifeComesBeforeTheFirstNotificationAlthoughItsReportIsLate() {
        report(1, burnt());
        cluster.run(3_000);
        report(0, frozen());

        assertThat(points()).startsWith("LastHeard 0", "Suspected 0", "FirstNotified 0");
    }

    @Test
    void failedMemberIsNotCountedAmongTheNotified() {
        List.of(0, 1, 2).forEach(number -> report(number, frozen()));

        assertThat(cluster.state().incidents().getFirst().notifiedMembers()).isEqualTo(2);
    }

    @Test
    void timeLostIncludesTheDetection() {
        report(0, frozen());

        assertThat(cluster.state().timeLost().ongoing().orElseThrow().since())
                .isEqualTo(cluster.state().incidents().getFirst().at().minusMillis(2_400));
    }

    @Test
    void reportWithoutLostContactGivesFewerPointsAndNoGuessAtHow() {
        report(0, burnt());

        assertThat(details().how()).isEqualTo("Unreachable");
        assertThat(points()).containsExactly("Suspected 0", "FirstNotified 400", "Recorded 400");

        report(2, frozen());
        assertThat(details().how()).isEqualTo("Frozen");
    }

    @Test
    void agesAndStepsOutOfRangeAreLeftOut() {
        report(
                0,
                burnt().setDetectionMilliseconds(-1)
                        .setLostContact(
                                LostContact.newBuilder().setSymptomValue(99).setSilentMilliseconds(Long.MAX_VALUE))
                        .setLastStep(TimedStep.newBuilder().setNumber(1L << 53).setAgeMilliseconds(-1)));

        assertThat(points()).containsExactly("FirstNotified 0", "Recorded 0");
        assertThat(details().lastStep()).isEmpty();
    }

    @Test
    void memberKeepsItsNameAndNodeWhenItsPodIsGoneBeforeTheBurn() {
        cluster.pods.remove(uid(1));
        cluster.run(10);
        report(0, burnt());

        assertThat(details().members()).containsExactly(new IncidentDetails.Member("cart-1", "node1"));
    }

    @Test
    void drainedPodIsNamedAndNotTheSurvivorThatBurntTheFuseForIt() {
        new FailingEpoch(cluster)
                .after(List.of(
                        FailingEpoch.deleted(1),
                        FailingEpoch.signals(0, "another member's pod ends, so all members save")));

        assertThat(details().how()).isEqualTo("Left");
        assertThat(details().members()).containsExactly(new IncidentDetails.Member("cart-1", "node1"));
    }

    @Test
    void hangIsDatedByItsOwnPauseAndNotByAnEarlierOne() {
        progress(ProgressReport.State.MEMBER_HANGS, 9_000);
        progress(ProgressReport.State.PROGRESSING, 0);
        progress(ProgressReport.State.MEMBER_HANGS, 3_000);
        progress(ProgressReport.State.MEMBER_HANGS, 13_000);
        report(0, signal(Cause.Trigger.HANG, "MemberHangs: No progress for 23 s."));

        assertThat(details().how()).isEqualTo("Hung");
        assertThat(points()).startsWith("LastProgress 0", "HangReported 3000", "FirstNotified 23000");
    }

    @Test
    void killedPodIsKilledAlsoIfAVictimsCommandBurntTheFuseBeforeTheVerdict() {
        CommandFailure.Builder victim =
                FailingEpoch.failure(CommandFailure.Symptom.LOST_PEER, 1, 0, "Connection closed by peer");
        MemberReport verdict = MemberReport.newBuilder()
                .setGroupEpoch(epoch(1))
                .setSubject(uid(1))
                .setState(MemberReport.State.FAILED)
                .setVerdict(VerdictKind.UNREACHABLE)
                .setSymptom(LostContact.Symptom.REFUSED)
                .build();
        new FailingEpoch(cluster)
                .after(List.of(
                        FailingEpoch.burnsAndReports(0, victim),
                        FailingEpoch.declaredFailed(1, VerdictKind.UNREACHABLE)));
        assertThat(details().how()).isEqualTo("Unreachable");

        cluster.agentStates.report(uid(2), verdict);
        cluster.run(10);

        assertThat(details().how()).isEqualTo("Killed");
        assertThat(details().members()).containsExactly(new IncidentDetails.Member("cart-1", "node1"));
    }

    @Test
    void killedCommandIsDatedByItsSupervisor() {
        report(1, signal(Cause.Trigger.COMMAND_FAILED, "rank 1 ended with exit code 137"));
        CommandFailure failure = CommandFailure.newBuilder()
                .setGroupEpoch(epoch(1))
                .setBurntFuse(true)
                .setSymptom(CommandFailure.Symptom.KILLED)
                .setAgeMilliseconds(70)
                .build();
        cluster.controller.commandFailed(Objects.requireNonNull(cluster.pods.get(uid(1))), failure, cluster.nowNanos);

        assertThat(details().how()).isEqualTo("Killed");
        assertThat(points()).startsWith("CommandFailed 0", "FirstNotified 70");
    }

    @Test
    void commandWhoseReportWasDelayedFailedNoLaterThanTheBurn() {
        report(1, signal(Cause.Trigger.COMMAND_FAILED, "rank 1 ended with exit code 137"));
        cluster.run(80);
        CommandFailure.Builder killed = FailingEpoch.failure(CommandFailure.Symptom.KILLED, 137, 0, "");
        new FailingEpoch(cluster).after(List.of(FailingEpoch.reports(1, killed.setBurntFuse(true))));

        assertThat(points()).startsWith("CommandFailed 0", "FirstNotified 0");
    }

    @Test
    void onlyTheFirstStepOfAMemberInTheNextEpochChangesTheState() {
        List.of(0, 1, 2).forEach(number -> report(number, frozen()));
        assertThat(firstStep(0, 1, 1, 0)).as("of the burnt epoch").isFalse();
        reform();
        assertThat(firstStep(7, 2, 1, 0)).as("of a stranger").isFalse();
        assertThat(firstStep(0, 2, 91, 0)).isTrue();
        GroupState recovered = cluster.run(10_000);

        assertThat(firstStep(2, 2, 92, 10_003)).isFalse();
        assertThat(cluster.run(FIVE_MINUTES)).isEqualTo(recovered);
    }

    @Test
    void newLeaderContinuesByTheAgentsAgesWhateverItsClocksShow() {
        report(0, frozen());
        changeLeader(7_000);
        reform();

        assertThat(details().how()).isEqualTo("Frozen");
        assertThat(points()).contains("FirstNotified 2400", "CommandsEnded 9400", "Intact 19450");
    }

    @Test
    void newLeaderAddsNoPointIfNoAgentKnowsTheAgeOfTheBurn() {
        report(0, frozen());
        IncidentDetails stored = details();
        changeLeader(0);
        reform();

        assertThat(details()).isEqualTo(stored);
    }

    private void changeLeader(long burnAgeMillis) {
        GroupState state = cluster.state();
        RestoredStatus stored = new RestoredStatus(
                state.life(), state.incidents(), List.of(), state.timeLost(), false, Optional.empty(), Attempts.EMPTY);
        cluster = new VirtualCluster().pods(3);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
        List.of(0, 1, 2).forEach(number -> {
            change(number, pod -> pod.command(RUNS));
            attach(number, burnt().setToldAgeMilliseconds(burnAgeMillis).build());
        });
        supervisors(RUNNING, 0, 1, 2);
        cluster.run(0);
    }

    private void reform() {
        supervisors(WAITING, 0, 1, 2);
        cluster.run(0);
        // A new leader lets the fence time pass first.
        assertThat(cluster.run(10_000).epoch()).as(cluster.state().waitingFor()).isEqualTo(2);
        List.of(0, 1, 2).forEach(number -> cluster.report(number, 2, FuseState.INTACT));
        assertThat(cluster.run(50).life()).isEqualTo(new EpochState(2, Fuse.INTACT));
    }

    private static GroupReport.Builder burnt() {
        return VirtualCluster.groupReport(1, 1, FuseState.BURNT).toBuilder();
    }

    private static GroupReport.Builder frozen() {
        return burnt().setLostContact(LostContact.newBuilder()
                        .setSymptom(LostContact.Symptom.UNRESPONSIVE)
                        .setSilentMilliseconds(2_300))
                .setLastStep(TimedStep.newBuilder().setNumber(100).setAgeMilliseconds(2_400));
    }

    private static GroupReport.Builder signal(Cause.Trigger trigger, String detail) {
        return burnt().clearDetectionMilliseconds()
                .setCause(Cause.newBuilder()
                        .setKind(Cause.Kind.SIGNAL)
                        .addSubjects(uid(1))
                        .setTrigger(trigger)
                        .setDetail(detail));
    }

    private static GroupEpoch epoch(long number) {
        return GroupEpoch.newBuilder()
                .setGroup(VirtualCluster.KEY)
                .setEpoch(number)
                .build();
    }

    private void report(int number, GroupReport.Builder report) {
        cluster.agentStates.onContact(uid(number), cluster.nowNanos);
        cluster.agentStates.report(uid(number), report.build());
        cluster.run(0);
    }

    private void progress(ProgressReport.State state, long hangMillis) {
        cluster.controller.progressReported(
                ProgressReport.newBuilder()
                        .setGroupEpoch(epoch(1))
                        .setState(state)
                        .setHangMilliseconds(hangMillis)
                        .build(),
                cluster.nowNanos);
        cluster.run(10_000);
    }

    private boolean firstStep(int number, long epoch, long step, long ageMillis) {
        FirstStep first = FirstStep.newBuilder()
                .setGroupEpoch(epoch(epoch))
                .setStep(TimedStep.newBuilder().setNumber(step).setAgeMilliseconds(ageMillis))
                .build();
        return cluster.controller.firstStepReported(uid(number), first, cluster.nowNanos);
    }

    private IncidentDetails details() {
        return cluster.run(0).incidents().getFirst().details().orElseThrow();
    }

    private List<String> points() {
        return details().timeline().stream()
                .map(point -> point.event() + " " + point.milliseconds())
                .toList();
    }
}
