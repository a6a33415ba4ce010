package dev.fusebox.world.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.service.ServiceFault.Kind;
import dev.fusebox.world.service.model.ServicePod;
import dev.fusebox.world.service.model.ServiceSpec;
import dev.fusebox.world.service.model.ServiceSpec.Budget;
import dev.fusebox.world.service.model.ServiceSpec.Group;
import dev.fusebox.world.service.model.ServiceSpec.Readiness;
import dev.fusebox.world.service.model.ServiceSpec.Setting;
import dev.fusebox.world.service.model.ServiceSpec.Start;
import dev.fusebox.world.service.model.Shape;
import dev.fusebox.world.service.model.Shape.Companion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair is made only if it can help, and is then seen through. Each story has a StatefulSet of three. */
class RepairStoriesTest {
    private static final ServiceFault HANG = new ServiceFault(30, Kind.HANG, 1, 0);

    @Test
    void podThatARestartHasStrandedIsEvictedWithinTheSameRepair() {
        try (Scene scene = scene(5, new Shape(Companion.NONE, true, 0, true, true, false), HANG)) {
            double strandedAt = scene.playUntil(scene.member(1)::isStranded, 120);

            assertThat(scene.member(1).isStranded()).as(scene::timeline).isTrue();
            assertThat(scene.playUntil(scene.member(1)::isDeleted, 300))
                    .as(scene::timeline)
                    .isLessThan(strandedAt + 5);
            assertRecovers(scene, 150);
            assertThat(scene.repairs()).isEqualTo(2);
        }
    }

    @Test
    void podWithAnInitContainerIsNotRestartedWithoutTheRightToEvict() {
        try (Scene scene = scene(5, new Shape(Companion.NONE, true, 120, true, false, false), HANG)) {
            scene.playUntil(100);
            assertThat(scene.condition("RemediationAllowed")).startsWith("False RestartMayStrand");

            assertRecovers(scene, 220);
            assertThat(scene.repairs()).isZero();
        }
    }

    @Test
    void livenessProbeGoesFirstIfAnInitContainerWouldMakeARestartLater() {
        try (Scene scene = scene(90, new Shape(Companion.NONE, false, 60, true, true, false), HANG)) {
            scene.playUntil(100);
            assertThat(scene.condition("RemediationAllowed")).startsWith("False LivenessProbeFirst");

            assertRecovers(scene, 160);
            assertThat(scene.repairs()).isZero();
        }
    }

    @Test
    void secondPodThatIsSilentOnTheSameNodeStaysAndStallsTheGroup() {
        Shape trustsPeers = new Shape(Companion.NONE, false, 0, true, true, true);
        try (Scene scene = scene(0, trustsPeers, new ServiceFault(5, Kind.LOSE_POD_NETWORK, 1, 400))) {
            scene.playUntil(390);
            assertThat(scene.condition("Stalled"))
                    .as(scene::timeline)
                    .startsWith("True ReplacementsCannotStart")
                    .contains("node " + scene.member(1).node);
            assertThat(scene.repairs()).isOne();

            assertRecovers(scene, 480);
            assertThat(scene.condition("Stalled")).startsWith("False");
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP_AGENT", "BLOCK_AGENT"})
    void serverThatAnswersOutlivesItsSilentAgentAlthoughTheGroupActsOnPeersOnly(Kind fault) {
        Shape trustsPeers = new Shape(Companion.NONE, false, 0, true, true, true);
        try (Scene scene = scene(0, trustsPeers, new ServiceFault(5, fault, 1, 200))) {
            scene.playUntil(190);
            assertThat(scene.condition("Stalled"))
                    .as(scene::timeline)
                    .contains("ServerStillAnswers", "node " + scene.member(1).node);

            assertRecovers(scene, 260);
            assertThat(scene.repairs()).isZero();
        }
    }

    @Test
    void podThatIsCutOffForLessThanItsSuccessorMayTakeToStartReturnsIntact() {
        try (Scene scene = scene(0, Shape.PLAIN, new ServiceFault(5, Kind.CUT_POD, 1, 120))) {
            scene.playUntil(100);
            assertThat(scene.condition("RemediationAllowed")).startsWith("False WithinStartTime");

            assertRecovers(scene, 150);
            assertThat(scene.repairs()).isZero();
        }
    }

    @Test
    void podWhoseEvictionWasRefusedIsNotRestartedWhenItsAgentReconnects() {
        ServiceSpec guarded = new ServiceSpec(
                ServiceSpec.Kind.DEPLOYMENT,
                3,
                new Start(0, 10, 0, false),
                Readiness.STRICT,
                Budget.NO_DISRUPTION,
                new Group(false, false, true, false, false, Group.DEFAULT_PATIENCE_SECONDS));
        for (int seconds = 44; seconds <= 46; seconds++) {
            try (Scene scene = new Scene(guarded, true, new ServiceFault(5, Kind.CUT_POD, 1, seconds))) {
                assertRecovers(scene, 80);
                assertThat(scene.repairs()).as(scene::timeline).isZero();
            }
        }
    }

    @Test
    void memberThatHasWaitedForItsPeerToStartGetsTheTimeToPassItsCheck() {
        assertThat(Outcome.of(Story.draw(940364), _ -> {}).violations()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {900447, 950074})
    void daemonSetIsNotReadyUntilTheSuccessorOfItsFailedPodServes(int seed) {
        assertThat(Outcome.of(Story.draw(seed), _ -> {}).violations()).isEmpty();
    }

    @Test
    void daemonSetWhoseUpdateWaitsForAPodOnADeadNodeIsStalled() {
        ServiceSpec usual = spec(new Start(0, 10, 600, false), Shape.PLAIN);
        ServiceSpec daemons = new ServiceSpec(
                ServiceSpec.Kind.DAEMON_SET, 3, usual.start(), usual.readiness(), Budget.NONE, usual.group());
        ServiceFault loss = new ServiceFault(5, Kind.LOSE_NODE, 1, 0);
        try (Scene scene = new Scene(daemons, true, loss, new ServiceFault(20, Kind.ROLL_OUT, 0, 0))) {
            scene.playUntil(90);

            assertThat(scene.condition("Stalled"))
                    .as(scene::timeline)
                    .startsWith("True ReplacementsCannotStart")
                    .contains("node " + scene.member(1).node);
        }
    }

    @Test
    void budgetKeepsAPodWhoseKubeletUndoesItsMarkDuringTheAttempt() {
        assertThat(Outcome.of(Story.draw(971471), _ -> {}).violations()).isEmpty();
    }

    @Test
    void backupThatBeginsSoonAfterAScaleDownDelaysNoRepair() {
        assertThat(Outcome.of(Story.draw(930076), _ -> {}).violations()).isEmpty();
    }

    @Test
    void cordonedNodeThatIsHealthyAgainIsReleasedAtOnceForAPodThatFitsNowhereElse() {
        Shape full = new Shape(Companion.NONE, false, 0, false, true, false);
        try (Scene scene = scene(0, full, new ServiceFault(5, Kind.LOSE_NODE, 1, 400))) {
            scene.playUntil(400);
            assertThat(scene.member(1).node.isUnschedulable()).isTrue();

            assertThat(scene.playUntil(() -> !scene.member(1).node.isUnschedulable(), 500))
                    .as(scene::timeline)
                    .isLessThan(415);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"BACK_UP", "PREVIEW", "LOSE_OTHER_NODES"})
    void hungMemberIsRestartedAsUsualBesideANeighbourInTrouble(Kind trouble) {
        try (Scene scene = scene(0, Shape.PLAIN, new ServiceFault(0, trouble, 0, 500), HANG)) {
            assertThat(scene.playUntil(() -> scene.repairs() > 0, 200))
                    .as(scene::timeline)
                    .isLessThan(80);
        }
    }

    @Test
    void serverBehindAnotherContainerKeepsTheTimeOfItsStartupProbe() {
        Shape reloaderFirst = new Shape(Companion.BEFORE_SERVER, false, 0, true, true, false);
        try (Scene scene = new Scene(
                spec(new Start(0, 70, 600, false), reloaderFirst), true, new ServiceFault(5, Kind.CRASH, 1, 0))) {
            scene.playUntil(10);
            assertRecovers(scene, 100);
            assertThat(scene.repairs()).isZero();
        }
    }

    private static void assertRecovers(Scene scene, int bySecond) {
        scene.playUntil(bySecond);
        assertThat(scene.service.pods()).as(scene::timeline).hasSize(3).allMatch(ServicePod::isWell);
        assertThat(scene.condition("Ready")).as(scene::timeline).startsWith("True");
        assertThat(scene.violations()).as(scene::timeline).isEmpty();
    }

    private static Scene scene(int initSeconds, Shape shape, ServiceFault... faults) {
        return new Scene(spec(new Start(initSeconds, 10, 600, false), shape), true, faults);
    }

    private static ServiceSpec spec(Start start, Shape shape) {
        return new ServiceSpec(
                ServiceSpec.Kind.PARALLEL_STATEFUL_SET,
                3,
                start,
                Readiness.STRICT,
                Budget.QUORUM,
                new Group(true, false, true, true, false, Group.DEFAULT_PATIENCE_SECONDS),
                new Setting(false, false, 0),
                shape);
    }
}
