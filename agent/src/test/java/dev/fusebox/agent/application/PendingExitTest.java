package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When the end of a lifeline is reported, and as what. */
class PendingExitTest {
    private final TestingEnvironment agent = new TestingEnvironment(input -> {});
    private final List<String> reported = agent.reported;
    private final ApplicationHealth health = new ApplicationHealth(agent);
    private final Deque<Runnable> lifelines = new ArrayDeque<>();

    private void open() {
        lifelines.add(health.lifelineOpened(new Caller("", false)));
    }

    private void close() {
        lifelines.remove().run();
    }

    @Test
    void closedLifelineIsAFailureAfter100MsWithoutAHookOrAnOperator() {
        open();
        close();
        agent.run(99);
        assertThat(reported).containsExactly("well");
        agent.run(1);
        assertThat(reported).containsExactly("well", "ended");
    }

    @Test
    void closedLifelineInAServersPodIsALeaveIfThePreStopHookFollowsSoon() {
        open();
        agent.hookProvesPlan = true;
        close();
        agent.run(700);
        health.terminationBegins();
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void memberLeavesWhenTheLastLifelineOfATerminatingPodCloses() {
        open();
        open();
        health.terminationBegins();
        assertThat(reported).containsExactly("well", "well");
        close();
        agent.run(60_000);
        assertThat(reported).containsExactly("well", "well");
        close();
        assertThat(reported).containsExactly("well", "well", "leave");
    }

    @Test
    void preStopHookExcusesAJustClosedLifelineWhileAnotherIsStillOpen() {
        open();
        open();
        close();
        agent.run(50);
        health.terminationBegins();
        assertThat(reported).containsExactly("well", "well");
        close();
        assertThat(reported).endsWith("well", "leave");
    }

    @Test
    void closedLifelineIsALeaveIfAnExecPreStopHookFollowsWithin400Ms() {
        agent.execHook = true;
        open();
        close();
        agent.run(399);
        health.terminationBegins();
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void closedLifelineIsAFailureIfNoExecPreStopHookFollowsWithin400Ms() {
        agent.execHook = true;
        open();
        close();
        agent.run(399);
        assertThat(reported).containsExactly("well");
        agent.run(1);
        assertThat(reported).containsExactly("well", "ended");
    }

    @Test
    void httpPreStopHookDelaysALifelineFailureByAtMostTwoMinutes() {
        open();
        health.onNetworkPrestop();
        agent.run(20_000);
        close();
        agent.run(99_999);
        assertThat(reported).containsExactly("well");
        assertThat(health.leaving()).isTrue();
        agent.run(1);
        assertThat(reported).containsExactly("well", "ended");
        assertThat(health.leaving()).isFalse();
    }

    @Test
    void httpPreStopHookExcusesALifelineThatClosedJustBeforeIt() {
        open();
        close();
        agent.run(50);
        health.onNetworkPrestop();
        agent.run(60_000);
        assertThat(reported).containsExactly("well");
        assertThat(health.leaving()).isTrue();
    }

    @Test
    void repeatedHttpPreStopHooksDoNotDelayALifelineFailureFurther() {
        open();
        health.onNetworkPrestop();
        close();
        agent.run(60_000);
        health.onNetworkPrestop();
        agent.run(60_000);
        assertThat(reported).containsExactly("well", "ended");
    }

    /** Models an application that starts over after each burn. */
    @Test
    void lifelineReopenedAfterAnHttpPreStopHookIsMonitoredAsBefore() {
        open();
        health.onNetworkPrestop();

        close();
        agent.run(5);
        open();
        agent.run(200_000);
        assertThat(reported).containsExactly("well", "well");
        close();
        agent.run(100);
        assertThat(reported).containsExactly("well", "well", "ended");
    }

    @Test
    void closedLifelineInAServersPodIsAFailureIfNoHookFollowsWithin900Ms() {
        open();
        agent.hookProvesPlan = true;
        close();
        agent.run(899);
        assertThat(reported).containsExactly("well");
        agent.run(1);
        assertThat(reported).containsExactly("well", "ended");
    }

    @Test
    void lifelineReopenedDuringTheWaitForAPreStopHookCountsAsACrash() {
        open();
        agent.hookProvesPlan = true;
        close();
        agent.run(400);
        open();

        agent.run(2_000);
        assertThat(reported).containsExactly("well", "ended", "well");
    }

    @Test
    void lifelineReopenedJustAfterTheWaitForAPreStopHookCountsAsACrash() {
        open();
        agent.hookProvesPlan = true;
        close();
        agent.run(950);
        open();
        assertThat(reported).containsExactly("well", "ended", "well");
    }

    @Test
    void lifelineReopenedWithinMillisecondsInAServersPodIsNotAFailure() {
        open();
        agent.hookProvesPlan = true;
        close();
        agent.run(20);
        open();
        agent.run(2_000);
        assertThat(reported).containsExactly("well", "well");
    }

    @Test
    void lifelineOpenedAfterThePreStopHookClosesAsALeave() {
        health.terminationBegins();
        open();
        close();
        assertThat(reported).containsExactly("well", "leave");
    }

    @Test
    void preStopHookJustAfterAClosedLifelineMakesItALeave() {
        open();
        close();
        health.terminationBegins();
        assertThat(reported).containsExactly("well", "leave");
    }
}
