package dev.fusebox.agent.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.Notice;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.DetectionSettings;
import dev.fusebox.core.roster.Fate;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.MemberId;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.roster.RosterMember;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.BarrierStatus;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class SupervisionTest {
    private static final String GROUP = "ml/train";
    private static final SupervisorState WAITS = state(State.WAITING, 0);
    private static final SupervisorState RUNS = state(State.RUNNING, 1);

    private final TestingAgent agent = new TestingAgent();
    private final Supervision supervision = new Supervision(agent);

    private static SupervisorState state(State state, long epoch) {
        return new SupervisorState(
                "train", state, epoch, 5_000, 0, 0, SupervisorReport.OnJoin.CONTINUE, Optional.empty());
    }

    private static Roster roster(long epoch, long revision, Fate fate) {
        List<RosterMember> members = List.of(new RosterMember(new MemberId("a"), "a", "a:1", "n", "", 1));
        return new Roster(new GroupEpoch(GROUP, epoch), revision, members, DetectionSettings.DEFAULTS, fate, false);
    }

    private static Input received(long epoch, long revision) {
        return new Input.RosterReceived(roster(epoch, revision, Fate.NOTIFY));
    }

    private void inEpoch1(FuseState fuse, boolean inDoubt, long silenceMilliseconds) {
        agent.epochs =
                List.of(new EpochStatus(roster(1, 1, Fate.NOTIFY), fuse, inDoubt, Nanos.ofMillis(silenceMilliseconds)));
    }

    private List<State> reportedStates() {
        return supervision.reports().getReportsList().stream()
                .map(SupervisorReport::getState)
                .toList();
    }

    @ParameterizedTest
    @EnumSource(names = {"RUNNING", "PAUSED"})
    void newestRosterOfTheNextEpochIsHeldBackUntilTheSupervisorWaits(State before) {
        supervision.report("run", state(before, 1));

        supervision.deliver(received(2, 1));
        supervision.deliver(received(2, 2));
        assertThat(agent.inputs).containsOnly(new Input.EpochEnded(GROUP, 1, "epoch 2 has begun"));

        agent.inputs.clear();
        supervision.report("run", WAITS);
        supervision.report("run", state(State.RUNNING, 2));
        assertThat(agent.inputs).containsExactly(received(2, 2));
    }

    @ParameterizedTest
    @CsvSource({
        "10000, tls:10.0.0.1:7946, 10.0.0.1:7947",
        "60000, [2001:db8::1]:9000, [2001:db8::1]:9001",
        "9999, 10.0.0.1:7946, ''",
        "60000, 10.0.0.1:65535, ''"
    })
    void supervisorListensBesideItsAgentOnlyInAPatientGroup(int unresponsiveMilliseconds, String own, String expected) {
        Roster roster = PatientRosters.of(unresponsiveMilliseconds, own, "10.0.0.2:7946");
        agent.epochs = List.of(new EpochStatus(roster, FuseState.INTACT, false, 0));

        assertThat(supervision.answer(RUNS).supervisorAddress()).isEqualTo(expected);
    }

    @Test
    void rosterIsHeldBackUntilEverySupervisorOfItsGroupHasWaitedOrEnded() {
        Runnable closeLifeline = supervision.lifelineOpened("second");
        supervision.report("first", RUNS);
        supervision.report("second", RUNS);
        supervision.deliver(received(2, 1));

        supervision.report("first", WAITS);
        assertThat(agent.inputs).doesNotContain(received(2, 1));
        closeLifeline.run();
        assertThat(agent.inputs).endsWith(received(2, 1));
    }

    @Test
    void revisionOfTheRunningEpochAndRosterOfAnotherGroupAreNotHeldBack() {
        supervision.report("run", RUNS);
        supervision.report(
                "other",
                new SupervisorState(
                        "serve", State.RUNNING, 0, 0, 0, 0, SupervisorReport.OnJoin.CONTINUE, Optional.empty()));

        supervision.deliver(received(1, 2));

        assertThat(agent.inputs).containsExactly(received(1, 2));
    }

    @Test
    void heldRosterIsDroppedWhenTheMemberIsRemovedFromTheGroup() {
        supervision.report("run", RUNS);
        supervision.deliver(received(2, 1));

        supervision.deliver(new Input.GroupRemoved(GROUP));
        supervision.report("run", WAITS);

        assertThat(agent.inputs).doesNotContain(received(2, 1));
    }

    @Test
    void commandMayStartOnlyInItsOwnIntactEpochThatIsNotInDoubt() {
        inEpoch1(FuseState.INTACT, false, 0);
        assertThat(supervision.answer(RUNS).intact()).isTrue();
        assertThat(supervision.answer(state(State.RUNNING, 2)).intact()).isFalse();
        inEpoch1(FuseState.INTACT, true, 0);
        assertThat(supervision.answer(RUNS).intact()).isFalse();
        inEpoch1(FuseState.BURNT, false, 0);
        assertThat(supervision.answer(RUNS).intact()).isFalse();
    }

    /** Returns a roster of epoch 1 with members such as {@code a1}: a name, and the revision in which it joined. */
    private static Roster rosterOf(long revision, String members) {
        List<RosterMember> parsed = Stream.of(members.split(" ", -1))
                .map(one -> new RosterMember(
                        new MemberId(one.substring(0, 1)), one, one + ":1", "n", "", Long.parseLong(one.substring(1))))
                .toList();
        return new Roster(new GroupEpoch(GROUP, 1), revision, parsed, DetectionSettings.DEFAULTS, Fate.NOTIFY, false);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a founder has left,                 a1 b1 c1, a1 c1,    WAITING, true",
        "a new leader calls it a founder,    a2 b1 c1, a1 b1 c1, WAITING, true",
        "another member has joined,          a1 b1,    a1 b1 c3, WAITING, false",
        "it has joined itself,               a2 b1 c1, a2 c1,    WAITING, false",
        "its command had started by then,    a1 b1 c1, a1 c1,    RUNNING, false"
    })
    void startOfAFoundersCommandBurnsTheFuseIfTheFoundersHaveChanged(
            String name, String before, String after, State state, boolean burns) {
        supervision.deliver(new Input.RosterReceived(rosterOf(2, before)));
        agent.epochs = List.of(new EpochStatus(rosterOf(2, before), FuseState.INTACT, false, 0));
        supervision.report("run", state(state, 1));
        supervision.deliver(new Input.RosterReceived(rosterOf(3, after)));
        agent.epochs = List.of(new EpochStatus(rosterOf(3, after), FuseState.INTACT, false, 0));

        supervision.report("run", RUNS);

        assertThat(agent.inputs).filteredOn(Input.Signalled.class::isInstance).hasSize(burns ? 1 : 0);
    }

    @ParameterizedTest
    @CsvSource({"NOTIFY, 1", "NONE, 0"})
    void startOfAFoundersCommandInAnEpochFromBeforeTheAgentsRestartBurnsTheFuseExceptUnderFateNone(
            Fate fate, int burns) {
        agent.epochs = List.of(new EpochStatus(roster(1, 1, fate), FuseState.INTACT, false, 0));
        supervision.deliver(new Input.RosterReceived(roster(1, 1, fate)));
        supervision.report("run", WAITS);

        supervision.report("run", RUNS);

        assertThat(agent.inputs).filteredOn(Input.Signalled.class::isInstance).hasSize(burns);
    }

    @Test
    void commandThatOutlivesTheAgentsRestartBurnsNoFuse() {
        inEpoch1(FuseState.INTACT, false, 0);

        supervision.report("run", RUNS);
        supervision.report("run", RUNS);

        assertThat(agent.inputs).isEmpty();
    }

    @Test
    void leaseLastsTheLongestDetectionTimeoutAndForEverUnderFateNone() {
        inEpoch1(FuseState.INTACT, false, 0);
        assertThat(supervision.answer(RUNS).timeoutMilliseconds()).isEqualTo(2_000);
        assertThat(supervision.answer(RUNS).periodMilliseconds()).isEqualTo(500);

        agent.epochs = List.of(new EpochStatus(roster(1, 1, Fate.NONE), FuseState.INTACT, false, 0));
        assertThat(supervision.answer(RUNS).timeoutMilliseconds()).isZero();
    }

    @Test
    void leaseShowsEvenAShortSilenceBecauseTheAgentMayStallAfterIt() {
        inEpoch1(FuseState.INTACT, false, 200);
        assertThat(supervision.answer(RUNS).silenceMilliseconds()).isEqualTo(200);
    }

    @Test
    void agentThatMayHaveMissedABurnRenewsNoLease() {
        inEpoch1(FuseState.INTACT, true, 0);

        assertThat(supervision.answer(RUNS).timeoutMilliseconds()).isNegative();
    }

    @Test
    void agentThatKnowsNothingOfTheGroupRenewsNoLease() {
        assertThat(supervision.answer(RUNS).timeoutMilliseconds()).isNegative();
    }

    @Test
    void dismissedPodKeepsItsCommandUntilTheOperatorSaysThatItsEpochIsOver() {
        supervision.onNotice(new Notice.RemovedFromGroup(new GroupEpoch(GROUP, 1), RemovalReason.POD_ENDING), 0);
        assertThat(supervision.answer(RUNS).timeoutMilliseconds()).isZero();
        assertThat(supervision.answer(RUNS).over()).isFalse();

        supervision.barrier(
                BarrierStatus.newBuilder().setGroup(GROUP).setEndedEpoch(1).build());

        assertThat(supervision.answer(RUNS).over()).isTrue();
    }

    @Test
    void leaseEndsTheCommandForAHeldRosterOnlyIfTheFuseCannotBurn() {
        supervision.report("run", RUNS);
        supervision.deliver(received(2, 1));

        inEpoch1(FuseState.BURNT, false, 0);
        assertThat(supervision.answer(RUNS).over()).isFalse();
        agent.epochs = List.of(new EpochStatus(roster(1, 1, Fate.NONE), FuseState.INTACT, false, 0));
        assertThat(supervision.answer(RUNS).over()).isTrue();
    }

    @Test
    void barrierEndsTheEpochAndIsShownOnlyWhileTheOperatorIsAttachedAndUntilTheNextRoster() {
        BarrierStatus status = BarrierStatus.newBuilder()
                .setGroup(GROUP)
                .setEndedEpoch(1)
                .setWaitingFor("train-0")
                .build();

        supervision.barrier(status);

        assertThat(agent.inputs).singleElement().isInstanceOf(Input.EpochEnded.class);
        assertThat(supervision.answer(WAITS).barrier()).isEqualTo(status);
        agent.attached = false;
        assertThat(supervision.answer(WAITS).barrier().getWaitingFor()).isEmpty();
        agent.attached = true;
        supervision.onNotice(new Notice.RosterAcknowledged(new GroupEpoch(GROUP, 2), 1), 0);
        assertThat(supervision.answer(WAITS).barrier().getWaitingFor()).isEmpty();
    }

    @Test
    void reportedFenceTimeIsTheTimeoutPlusTheLongestGraceOfTheGroup() {
        inEpoch1(FuseState.INTACT, false, 0);
        supervision.report("run", RUNS);
        assertThat(supervision.reports().getReports(0).getFenceMilliseconds()).isEqualTo(7_000);

        supervision.longestGrace(GROUP, 60_000);

        assertThat(supervision.reports().getReports(0).getFenceMilliseconds()).isEqualTo(62_000);
    }

    @Test
    void commandCountsAsEndingFromTheBurnUntilItsSupervisorWaits() {
        inEpoch1(FuseState.INTACT, false, 0);
        supervision.report("run", RUNS);
        assertThat(supervision.isEndingCommand()).isFalse();
        inEpoch1(FuseState.BURNT, false, 0);
        assertThat(supervision.isEndingCommand()).isTrue();
        supervision.report("run", WAITS);
        assertThat(supervision.isEndingCommand()).isFalse();
    }

    @Test
    void supervisorHasEndedWhenItsLastLifelineClosesAndIsForgottenWhenAnotherStarts() {
        Runnable closeFirst = supervision.lifelineOpened("run");
        Runnable closeSecond = supervision.lifelineOpened("run");
        supervision.report("run", RUNS);

        closeFirst.run();
        assertThat(reportedStates()).containsExactly(State.RUNNING);
        closeSecond.run();
        assertThat(reportedStates()).containsExactly(State.ENDED);
        supervision.report("restarted", WAITS);
        assertThat(reportedStates()).containsExactly(State.WAITING);
    }

    @Test
    void supervisorWithoutALifelineHasEndedWhenItStopsReporting() {
        supervision.report("run", WAITS);
        supervision.lifelineOpened("other");
        supervision.report("other", WAITS);

        agent.runTimers();

        assertThat(reportedStates()).containsExactly(State.ENDED, State.WAITING);
    }

    @Test
    void repeatedReportIsNoChangeForTheOperator() {
        supervision.report("run", WAITS);
        supervision.report("run", WAITS);

        assertThat(agent.changes).isEqualTo(1);
    }

    @Test
    void numberOfSupervisorsIsBounded() {
        for (int i = 0; i < 100; i++) {
            supervision.report("run" + i, WAITS);
        }

        assertThat(reportedStates()).hasSize(Supervisors.MAX_SUPERVISORS);
    }

    @Test
    void commandStepsAsideOnlyOnAdviceAndARestartedAgentRemembersIt(@TempDir Path folder) {
        agent.aside = new AsideMark(Optional.of(folder));
        assertThat(supervision.stepAside("run")).isFalse();
        supervision.advise(
                RunAdvice.newBuilder().setAction(RunAdvice.Action.STEP_ASIDE).build());
        assertThat(supervision.stepAside("run")).isTrue();

        agent.aside = new AsideMark(Optional.of(folder));
        Supervision restarted = new Supervision(agent);
        assertThat(restarted.reports().getSteppedAside()).isTrue();
        assertThat(restarted.advice().getAction()).isEqualTo(RunAdvice.Action.STEP_ASIDE);
    }

    @Test
    void restartedContainerGetsTheRanksWithWhichItsCommandSteppedAsideAlsoFromARestartedAgent(@TempDir Path folder) {
        RunAdvice.Builder order = RunAdvice.newBuilder().setAction(RunAdvice.Action.STEP_ASIDE);
        order.getRanksBuilder().addMembersBuilder().setName("train-0").setAddress("10.0.0.1:7946");
        agent.aside = new AsideMark(Optional.of(folder));
        supervision.advise(order.build());
        supervision.stepAside("run");

        agent.aside = new AsideMark(Optional.of(folder));
        assertThat(new Supervision(agent).advice().getRanks()).isEqualTo(order.getRanks());
    }

    @Test
    void adviceSaysThatTheOperatorCountsOnlyWhileTheAgentIsAttached() {
        RunAdvice rest = RunAdvice.newBuilder().setMayShrink(true).build();
        RunAdvice counts = rest.toBuilder().setOperatorCounts(true).build();
        inEpoch1(FuseState.INTACT, false, 0);
        supervision.advise(counts);
        assertThat(supervision.advice()).isEqualTo(counts);

        agent.attached = false;
        assertThat(supervision.advice()).isEqualTo(rest);

        agent.attached = true;
        assertThat(supervision.advice()).isEqualTo(counts);
    }

    @Test
    void adviceNeverSaysThatTheOperatorCountsUnderFateNone() {
        agent.epochs = List.of(new EpochStatus(roster(1, 1, Fate.NONE), FuseState.INTACT, false, 0));

        supervision.advise(RunAdvice.newBuilder().setOperatorCounts(true).build());

        assertThat(supervision.advice().getOperatorCounts()).isFalse();
    }
}
