package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.FuseState;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** A member's agent ends, and the kubelet starts it again. */
class LostAgentTest extends SupervisedGroupFixture {
    private void loseAgentOfPod1() {
        cluster.agentStates.detached(uid(1), cluster.nowNanos);
        change(1, pod -> pod.containers(new PodFact.Containers(false, OptionalInt.of(3), 0, "", false)));
    }

    private void assertEpochGoesOnFor(long milliseconds) {
        epochAfter(milliseconds, 0, 2);
        GroupState state = cluster.state();
        assertThat(state.life()).isEqualTo(new EpochState(1, Fuse.INTACT));
        assertThat(state.roster()).hasSize(3);
        assertThat(state.cases()).isEmpty();
        assertThat(state.incidents()).isEmpty();
        assertThat(cluster.pushes).noneMatch(push -> push.message().hasFact());
    }

    @Test
    void epochGoesOnWithoutACaseWhileAnAgentIsAwayAndAfterItsRestart() {
        training(2);

        loseAgentOfPod1();
        assertEpochGoesOnFor(60_000);

        attach(1, groupReport(1, 1, FuseState.INTACT));
        change(1, pod -> pod.containers(PodFact.Containers.RUNNING));
        assertEpochGoesOnFor(2_000);
        supervisors(RUNNING, 1);
        assertEpochGoesOnFor(20_000);
    }

    @Test
    void nextEpochWaitsForTheCommandOfAnAbsentAgentAndBeginsWhenItHasEnded() {
        training(2);
        loseAgentOfPod1();
        agents(FuseState.BURNT, 0, 2);
        supervisors(WAITING, 0, 2);
        assertThat(epochAfter(3_000)).isEqualTo(1);

        attach(1, groupReport(1, 1, FuseState.INTACT));
        assertThat(epochAfter(1_000, 1)).isEqualTo(1);
        agents(FuseState.BURNT, 1);
        supervisors(WAITING, 1);

        assertThat(epochAfter(200)).isEqualTo(2);
        assertThat(founders()).hasSize(3);
    }

    @Test
    void killedPodThatIsBackDoesNotCostTheFenceTimeAlthoughItsEndWasNeverSeen() {
        training(3);
        cluster.agentStates.detached(uid(1), cluster.nowNanos);
        losePod1();
        assertThat(epochAfter(2_000)).isEqualTo(1);

        attach(1, groupReport(1, 1, FuseState.BURNT));
        supervisors(WAITING, 1);

        assertThat(epochAfter(200)).isEqualTo(2);
    }
}
