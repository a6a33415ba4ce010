package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Several processes of a pod hold a lifeline each, and only one of them leaves. */
class NormalExitTest {
    private static final Caller A = new Caller("a", false);
    private static final Caller B = new Caller("b", false);
    private static final Caller C = new Caller("c", false);
    private static final Caller RUN = new Caller("run", true);
    private static final Caller UNNAMED = new Caller("", false);

    private final TestingEnvironment agent = new TestingEnvironment(input -> {});
    private final ApplicationHealth health = new ApplicationHealth(agent);
    private final Runnable closeA = health.lifelineOpened(A);

    @Test
    void memberLeavesWhenTheLastProcessExitsNormallyAfterAnotherHasLeft() {
        Runnable closeB = health.lifelineOpened(B);
        health.leave(A, "");
        closeA.run();
        health.exitsNormally(B);
        closeB.run();
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void crashIsAFailureAfterOneProcessHasLeftAndAnotherHasExitedNormally() {
        Runnable closeB = health.lifelineOpened(B);
        Runnable closeC = health.lifelineOpened(C);
        health.leave(A, "");
        health.exitsNormally(B);
        closeB.run();
        closeC.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "well", "well", "ended");
    }

    @Test
    void normalExitIsAFailureWhenNoProcessHasLeft() {
        health.exitsNormally(A);
        closeA.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "ended");
    }

    @Test
    void leaveExcusesANormalExitJustBeforeIt() {
        Runnable closeB = health.lifelineOpened(B);
        health.exitsNormally(B);
        closeB.run();
        health.leave(A, "");
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void normalExitExcusesItsOwnClosedLifeline() {
        health.lifelineOpened(B).run();
        health.leave(A, "");
        health.exitsNormally(B);
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void leaveExcusesNothingWhenACrashFollowedANormalExit() {
        Runnable closeB = health.lifelineOpened(B);
        Runnable closeC = health.lifelineOpened(C);
        health.exitsNormally(B);
        closeB.run();
        closeC.run();
        health.leave(A, "");
        agent.run(100);
        assertThat(agent.reported).endsWith("well", "ended");
    }

    @Test
    void normalExitOfAProcessWithoutALifelineCoversNoOtherProcess() {
        Runnable closeB = health.lifelineOpened(B);
        health.leave(A, "");
        health.exitsNormally(C);
        closeB.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "well", "ended");
    }

    @Test
    void leaveDoesNotExcuseTheNormalExitOfALifelineThatOpensLater() {
        health.leave(A, "");
        closeA.run();
        Runnable closeB = health.lifelineOpened(B);
        health.exitsNormally(B);
        closeB.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "away", "back", "well", "ended");
    }

    @Test
    void lifelineWithoutAProcessNameMayCloseAfterAnyLeave() {
        Runnable closeUnnamed = health.lifelineOpened(UNNAMED);
        health.leave(A, "");
        assertThat(health.leaving()).isFalse();
        closeUnnamed.run();
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void memberStaysUntilItsSupervisorLeavesWhenAllWorkersHaveEnded() {
        health.lifelineOpened(RUN);
        Runnable closeB = health.lifelineOpened(B);
        health.leave(A, "");
        health.exitsNormally(B);
        closeB.run();
        assertThat(agent.reported).containsExactly("well", "well", "well");
        health.leave(RUN, "");
        assertThat(agent.reported).endsWith("away");
    }

    @Test
    void normalExitIsAwaitedOnlyFromAProcessThatAnotherOnesLeaveDidNotCover() {
        health.lifelineOpened(B);
        assertThat(health.awaitsNormalExit(B)).isFalse();
        health.leave(A, "");
        assertThat(health.awaitsNormalExit(A)).isFalse();
        assertThat(health.awaitsNormalExit(B)).isTrue();
    }
}
