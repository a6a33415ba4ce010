package dev.fusebox.agent.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorReport;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import dev.fusebox.proto.v1.SupervisorReport.State;
import dev.fusebox.proto.v1.SupervisorReports;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What an operator of 0.6.0 reads about a pod's supervisors. It may lead again after a rollback. */
class ReleasedReportsTest {
    private static final Roster ROSTER = PatientRosters.of(30_000, "10.0.0.1:7946", "10.0.0.2:7946");
    private static final String GROUP = ROSTER.groupEpoch().group();

    private final TestingAgent agent = new TestingAgent();
    private final Supervision supervision = new Supervision(agent);

    private void run(OnJoin onJoin) {
        agent.epochs = List.of(new EpochStatus(ROSTER, FuseState.INTACT, false, 0));
        supervision.report("run", new SupervisorState(GROUP, State.RUNNING, 1, 0, 0, 0, onJoin, Optional.empty()));
    }

    /** Without these fields, that operator waits longer for the command's end, and trusts no hard lease. */
    @ParameterizedTest
    @EnumSource(names = {"BURN", "CONTINUE"})
    void reportOfARunningCommandHasWholeSilenceAndOnJoin(OnJoin onJoin) {
        run(onJoin);

        assertThat(supervision.reports().getReportsList())
                .singleElement()
                .returns(true, SupervisorReport::getWholeSilence)
                .returns(onJoin, SupervisorReport::getOnJoin);
    }

    /** Without the flag, that operator waits for a supervisor that has gone. */
    @Test
    void commandThatSteppedAsideIsAlsoReportedWithTheFlagEarlierRelease() {
        supervision.advise(
                RunAdvice.newBuilder().setAction(RunAdvice.Action.STEP_ASIDE).build());
        supervision.stepAside("run");

        assertThat(supervision.reports())
                .returns(true, SupervisorReports::getSteppedAside)
                .returns(true, SupervisorReports::getEarlierRelease);
    }

    /** A new leader finds the trigger of a stored incident by this phrase. */
    @Test
    void departureIsSignalledWithThePhraseOfTheLastRelease() {
        run(OnJoin.BURN);

        supervision.depart();

        assertThat(agent.inputs)
                .contains(new Input.Signalled(GROUP, Trigger.DEPARTS, "it leaves, and the job needs its rank"));
    }
}
