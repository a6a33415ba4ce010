package dev.fusebox.agent.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.GroupEpoch;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.core.time.Nanos;
import dev.fusebox.proto.v1.ContactRequest;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class HardLeasesTest {
    private static final Roster ROSTER = PatientRosters.of(30_000, "10.0.0.1:7946", "10.0.0.2:7946");
    private static final GroupEpoch EPOCH = ROSTER.groupEpoch();
    private static final SupervisorState RUNS = new SupervisorState(
            EPOCH.group(), State.RUNNING, 1, 120_000, 0, 0, SupervisorReport.OnJoin.BURN, Optional.empty());
    private static final SupervisorState HOLDS = RUNS.holding(30_000);

    private final TestingAgent agent = new TestingAgent();
    private final Supervision supervision = new Supervision(agent);

    private void start(int leaseMilliseconds, SupervisorState state) {
        agent.epochs = List.of(new EpochStatus(ROSTER, FuseState.INTACT, false, 0));
        supervision.hardLeases().onRoster(ROSTER, leaseMilliseconds);
        supervision.lifelineOpened("run");
        supervision.report("run", state);
        tickAt(0);
    }

    private void tickAt(int seconds) {
        agent.nowNanos = Nanos.ofMillis(1_000L * seconds);
        agent.runTimers();
    }

    @Test
    void agentAsksForNoContactWithoutAHardLease() {
        start(0, RUNS);
        tickAt(60);

        assertThat(agent.inputs).isEmpty();
        assertThat(agent.requests).isEmpty();
    }

    @Test
    void leaseBeginsWithTheFirstContactAndItsEndCountsFromTheSupervisorsRequest() {
        start(30_000, RUNS);
        Supplier<SupervisorAnswer> renewals = supervision.renewals(RUNS);
        assertThat(renewals.get().hardLease()).isEqualTo(HardLease.NONE);

        agent.peerContactNanos = Nanos.ofMillis(2_000);
        tickAt(3);

        assertThat(renewals.get().hardLease()).isEqualTo(new HardLease(30_000, 32_000));
    }

    @Test
    void witnessesHearOfAHeldLeaseOnlyWhileEverySupervisorHoldsIt() {
        start(30_000, HOLDS);
        supervision.lifelineOpened("other");
        supervision.report("other", RUNS);
        tickAt(0);

        assertThat(agent.inputs)
                .containsExactly(new Input.ContactWanted(EPOCH, 30_000), new Input.ContactWanted(EPOCH, 0));
    }

    @Test
    void operatorIsAskedOnlyOnceTheWitnessesAreSilent() {
        agent.peerContactNanos = 0;
        start(30_000, HOLDS);
        tickAt(4);
        assertThat(agent.requests).isEmpty();

        tickAt(5);

        assertThat(agent.requests).extracting(ContactRequest::getEpochOver).containsExactly(false);
    }

    @Test
    void restartedAgentWithoutARosterKeepsTheLeaseAndRenewsItThroughTheOperator() {
        supervision.lifelineOpened("run");
        supervision.report("run", HOLDS);
        tickAt(1);
        assertThat(supervision.answer(HOLDS).hardLease()).isEqualTo(new HardLease(30_000, 0));

        tickAt(3);
        supervision.hardLeases().onConfirmed(EPOCH, agent.requests.getFirst().getSentNanos());

        assertThat(agent.requests).allMatch(ContactRequest::getEpochOver);
        assertThat(supervision.answer(HOLDS).hardLease()).isEqualTo(new HardLease(30_000, 28_000));
    }

    @Test
    void rosterWithoutALeaseLiftsItAndAnOldContactDoesNotBeginTheNext() {
        agent.peerContactNanos = 0;
        start(30_000, HOLDS);
        supervision.hardLeases().onRoster(ROSTER, 0);
        assertThat(supervision.answer(HOLDS).hardLease()).isEqualTo(HardLease.NONE);

        tickAt(60);
        supervision.hardLeases().onRoster(ROSTER, 30_000);

        assertThat(supervision.answer(RUNS).hardLease()).isEqualTo(HardLease.NONE);
    }

    @Test
    void epochIsIntactForAStartingCommandOnlyOnceThereIsALease() {
        start(30_000, RUNS);
        assertThat(supervision.answer(RUNS).intact()).isFalse();

        tickAt(5);
        supervision.hardLeases().onConfirmed(EPOCH, agent.requests.getFirst().getSentNanos());

        assertThat(supervision.answer(RUNS).intact()).isTrue();
    }
}
