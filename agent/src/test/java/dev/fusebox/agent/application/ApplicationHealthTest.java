package dev.fusebox.agent.application;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ApplicationHealthTest {
    private static final Caller A = new Caller("a", false);
    private static final Caller B = new Caller("b", false);
    private static final Caller RUN = new Caller("run", true);
    private static final Caller UNNAMED = new Caller("", false);

    private final TestingEnvironment agent = new TestingEnvironment(input -> {});
    private final ApplicationHealth health = new ApplicationHealth(agent);

    @Test
    void closedLifelineIsAFailureAlthoughItsProcessHoldsASecondOne() {
        health.lifelineOpened(A);

        health.lifelineOpened(A).run();

        agent.run(100);
        assertThat(agent.reported).endsWith("ended");
    }

    @Test
    void leaveWithoutALifelineLastsUntilTheNextLifelineOpens() {
        health.leave(A, "");
        health.lifelineOpened(A).run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("away", "back", "well", "ended");
        assertThat(agent.resets).containsExactly("all");
    }

    @Test
    void applicationIsFinishedOnceItsSupervisorLeavesAndExitsUntilItStartsAgain() {
        Runnable close = health.lifelineOpened(RUN);
        health.leave(RUN, "");
        assertThat(health.finished()).as("while it waits for the others").isFalse();
        close.run();
        assertThat(health.finished()).isTrue();
        health.lifelineOpened(RUN).run();
        assertThat(health.finished()).isFalse();
    }

    @Test
    void leaveOfAProcessThatIsNoSupervisorDoesNotMarkTheApplicationFinished() {
        health.leave(A, "");
        assertThat(health.finished()).isFalse();
    }

    @Test
    void memberLeavesOnlyWhenItsLastProcessHasLeft() {
        Runnable closeA = health.lifelineOpened(A);
        health.lifelineOpened(B);
        health.leave(A, "");
        closeA.run();
        assertThat(agent.reported).containsExactly("well", "well");
        health.leave(B, "");
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void leaveOfAnUnnamedProcessAppliesToAllProcesses() {
        Runnable closeA = health.lifelineOpened(A);
        health.lifelineOpened(UNNAMED);
        health.leave(UNNAMED, "");
        closeA.run();
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void leaveOfAProcessWithoutALifelineAppliesToAllProcesses() {
        Runnable closeA = health.lifelineOpened(A);
        health.leave(B, "");
        closeA.run();
        assertThat(agent.reported).containsExactly("well", "away");
    }

    @Test
    void crashOfOneProcessStaysAFailureWhenAnotherProcessLeaves() {
        health.lifelineOpened(A);
        health.lifelineOpened(B).run();
        health.leave(A, "");
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "well", "ended");
    }

    @Test
    void crashOfOneProcessIsReportedEvenIfAnotherOpensALifeline() {
        health.lifelineOpened(A).run();
        health.lifelineOpened(B);
        assertThat(agent.reported).containsExactly("well", "ended", "well");
    }

    @Test
    void finalApplicationFailureIsNotUndoneByALeaveOrPodTermination() {
        health.lifelineOpened(A).run();
        agent.run(100);
        health.leave(A, "");
        health.onNetworkPrestop();
        health.terminationBegins();
        health.terminated();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "ended");
    }

    @Test
    void supervisorsLeaveCoversACommandWhoseLifelineJustClosed() {
        health.lifelineOpened(RUN);
        health.lifelineOpened(A).run();
        health.leave(RUN, "");
        assertThat(agent.reported).containsExactly("well", "well", "away");
    }

    @Test
    void supervisorsLeaveDoesNotCoverTheCrashOfAnotherSupervisor() {
        health.lifelineOpened(RUN);
        Runnable closeOther = health.lifelineOpened(new Caller("other", true));
        health.leave(RUN, "");
        closeOther.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "well", "ended");
    }

    @Test
    void commandsClosedLifelineIsAFailureExceptDuringASupervisedRestart() {
        health.lifelineOpened(RUN);
        Runnable closeA = health.lifelineOpened(A);
        health.restarting(RUN);
        closeA.run();
        health.restarted(RUN);
        assertThat(agent.reported).containsExactly("well", "well", "well");
        health.lifelineOpened(B).run();
        agent.run(100);
        assertThat(agent.reported).endsWith("ended");
    }

    @Test
    void supervisorThatDiesDuringARestartIsReportedAsFailing() {
        Runnable closeRun = health.lifelineOpened(RUN);
        health.restarting(RUN);
        closeRun.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "ended");
    }

    @Test
    void supervisedRestartCancelsTheCommandsEarlierLeave() {
        Runnable closeRun = health.lifelineOpened(RUN);
        health.leave(A, "");
        health.restarted(RUN);
        closeRun.run();
        agent.run(100);
        assertThat(agent.reported).containsExactly("well", "away", "back", "well", "ended");
    }

    @Test
    void recoveredApplicationCheckDoesNotClearAClosedLifeline() {
        health.lifelineOpened(A).run();
        agent.run(100);
        health.checkFailed("");
        health.checksRecovered();
        assertThat(agent.reported).containsExactly("well", "ended", "unhealthy");
    }

    @Test
    void applicationChecksResetOnceWhenARestartedApplicationAwaitsItsGroup() {
        health.lifelineOpened(RUN);
        health.awaitsGroup();
        assertThat(agent.resets).isEmpty();
        health.restarted(RUN);
        health.awaitsGroup();
        health.awaitsGroup();
        assertThat(agent.resets).containsExactly("progress", "all");
    }

    @Test
    void failedApplicationCheckIsIgnoredWhileThePodTerminates() {
        health.terminationBegins();
        health.checkFailed("");
        health.terminated();
        assertThat(agent.reported).containsExactly("leave");
    }
}
