package dev.fusebox.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.agent.application.ApplicationHealth;
import dev.fusebox.agent.application.Caller;
import dev.fusebox.agent.application.TestingEnvironment;
import dev.fusebox.agent.loop.ProtocolLoop;
import dev.fusebox.agent.loop.VirtualLoops;
import dev.fusebox.core.fuse.FuseState;
import org.junit.jupiter.api.Test;

/** The agent of a Job's pod gets SIGTERM on an overloaded node. */
class GracefulShutdownTest {
    private final VirtualLoops group = new VirtualLoops("ending", "peer", "other");
    private final ProtocolLoop loop = group.station("ending").loop;
    private final TestingEnvironment agent = new TestingEnvironment(loop::accept);
    private final ApplicationHealth application = new ApplicationHealth(agent);
    private boolean mayExit;

    @Test
    void deletedPodLeavesWhenTheOperatorAnswersSecondsAfterTheSignal() {
        terminateWithPendingExit();
        run(3_000);
        assertThat(mayExit).isFalse();

        application.onExitAnswer(1, true);
        expectExitWithin(300, FuseState.INTACT);
    }

    @Test
    void crashIsReportedAsSoonAsTheOperatorAnswers() {
        terminateWithPendingExit();

        application.onExitAnswer(1, false);
        expectExitWithin(300, FuseState.BURNT);
    }

    @Test
    void exitWithoutAnAnswerIsReportedAtItsDeadline() {
        terminateWithPendingExit();
        run(4_100);
        assertThat(group.station("peer").fuse()).isEqualTo(FuseState.INTACT);

        expectExitWithin(400, FuseState.BURNT);
    }

    @Test
    void preStopRequestFromTheNetworkDoesNotHoldTheAgent() {
        Runnable close = startApplication();
        application.onNetworkPrestop();
        close.run();

        terminate();
        expectExitWithin(300, FuseState.INTACT);
    }

    @Test
    void signalWhileTheApplicationRunsIsAFailure() {
        startApplication();

        terminate();
        expectExitWithin(550, FuseState.BURNT);
    }

    private Runnable startApplication() {
        group.formed();
        agent.operatorAnswers = true;
        agent.slowdown = 5;
        return application.lifelineOpened(new Caller("", false));
    }

    /** The hook comes too late to prove a plan. */
    private void terminateWithPendingExit() {
        startApplication().run();
        run(300);
        application.terminationBegins();
        terminate();
    }

    private void terminate() {
        new GracefulShutdown(agent.scheduler(), agent::nowNanos, loop, application, () -> mayExit = true).begin();
    }

    private void expectExitWithin(int milliseconds, FuseState peersFuse) {
        run(milliseconds);
        assertThat(mayExit).isTrue();
        assertThat(group.station("peer").fuse()).isEqualTo(peersFuse);
    }

    private void run(int milliseconds) {
        for (int i = 0; i < milliseconds; i++) {
            agent.run(1);
            group.run(1);
        }
    }
}
