package dev.fusebox.agent.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.core.fuse.FuseState;
import dev.fusebox.core.fuse.Trigger;
import dev.fusebox.core.member.EpochStatus;
import dev.fusebox.core.member.Input;
import dev.fusebox.core.member.RemovalReason;
import dev.fusebox.core.roster.Roster;
import dev.fusebox.proto.ReleasedPhrases;
import dev.fusebox.proto.v1.SupervisorReport.OnJoin;
import dev.fusebox.proto.v1.SupervisorReport.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DepartureTest {
    private static final Roster ROSTER = PatientRosters.of(30_000, "10.0.0.1:7946", "10.0.0.2:7946");
    private static final String GROUP = ROSTER.groupEpoch().group();
    private static final Input BURN = new Input.Signalled(GROUP, Trigger.DEPARTS, ReleasedPhrases.DEPARTURE);

    private final TestingAgent agent = new TestingAgent();
    private final Supervision supervision = new Supervision(agent);

    private void run(OnJoin onJoin) {
        agent.epochs = List.of(new EpochStatus(ROSTER, FuseState.INTACT, false, 0));
        supervision.report("run", new SupervisorState(GROUP, State.RUNNING, 1, 0, 0, 0, onJoin, Optional.empty()));
    }

    @ParameterizedTest
    @CsvSource({"BURN, true", "CONTINUE, false"})
    void podThatLeavesEndsTheEpochOnlyIfItsSupervisorNeedsAllRanks(OnJoin onJoin, boolean burns) {
        run(onJoin);

        supervision.depart();

        assertThat(agent.inputs.contains(BURN)).isEqualTo(burns);
    }

    @ParameterizedTest
    @CsvSource({"NOT_SELECTED, true", "GROUP_DELETED, false"})
    void removalEndsTheEpochOnlyIfTheGroupGoesOn(RemovalReason reason, boolean burns) {
        run(OnJoin.BURN);

        supervision.deliver(new Input.GroupRemoved(GROUP, reason));

        assertThat(agent.inputs.contains(BURN)).isEqualTo(burns);
    }
}
