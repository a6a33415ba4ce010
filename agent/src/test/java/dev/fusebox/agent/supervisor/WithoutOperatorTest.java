package dev.fusebox.agent.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.proto.v1.RunAdvice;
import dev.fusebox.proto.v1.SupervisorOptions;
import dev.fusebox.proto.v1.SupervisorReport;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WithoutOperatorTest {
    private final TestingAgent agent = new TestingAgent();
    private Supervision supervision = new Supervision(agent);

    private void waits(String process, int fenceBoundSeconds) {
        SupervisorOptions options = SupervisorOptions.newBuilder()
                .setFenceBoundMilliseconds(1_000 * fenceBoundSeconds)
                .build();
        supervision.report(
                process,
                new SupervisorState(
                        "",
                        SupervisorReport.State.WAITING,
                        0,
                        0,
                        0,
                        0,
                        SupervisorReport.OnJoin.BURN,
                        Optional.of(options)));
    }

    private boolean stepsAsideAfter(long seconds) {
        agent.nowNanos += TimeUnit.SECONDS.toNanos(seconds);
        return supervision.stepAside("first");
    }

    @ParameterizedTest
    @CsvSource({"90, 120", "660, 660"})
    void commandStepsAsideAfterTheLongerOfTwoMinutesAndTheFenceTime(int fenceSeconds, int waitSeconds) {
        waits("first", fenceSeconds);

        assertThat(stepsAsideAfter(waitSeconds - 1)).isFalse();
        assertThat(stepsAsideAfter(1)).isTrue();
        assertThat(supervision.reports().getAsideUntilRestart()).isTrue();
    }

    @Test
    void commandWithoutABoundOfItsFenceTimeKeepsWaiting() {
        waits("first", 0);

        assertThat(stepsAsideAfter(86_400)).isFalse();
    }

    @Test
    void podWhoseHelloMayHaveArrivedKeepsWaitingAlsoAfterARestartOfItsAgent(@TempDir Path folder) {
        agent.aside = new AsideMark(Optional.of(folder));
        supervision.contact().attaching();
        agent.aside = new AsideMark(Optional.of(folder));
        supervision = new Supervision(agent);
        supervision.contact().attaching();
        supervision.contact().refused();
        waits("first", 90);

        assertThat(stepsAsideAfter(86_400)).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"false, true", "true, false"})
    void refusalLeavesAPodUnknownUnlessItsStreamWasAcceptedBefore(boolean accepted, boolean stepsAside) {
        waits("first", 90);
        supervision.contact().attaching();
        if (accepted) {
            supervision.contact().accepted();
        }
        supervision.contact().refused();

        assertThat(stepsAsideAfter(120)).isEqualTo(stepsAside);
    }

    @Test
    void restartedContainerIsSupervisedAgainOnlyOnceTheOperatorIsBack() {
        waits("first", 90);
        assertThat(stepsAsideAfter(120)).isTrue();
        waits("second", 90);
        assertThat(supervision.stepAside("second")).isTrue();

        supervision.contact().attaching();
        supervision.contact().accepted();
        supervision.advise(
                RunAdvice.newBuilder().setAction(RunAdvice.Action.STEP_ASIDE).build());
        waits("second", 90);
        assertThat(supervision.reports().getSteppedAside()).isTrue();
        waits("third", 90);

        assertThat(supervision.reports().getSteppedAside()).isFalse();
        assertThat(supervision.advice().getAction()).isEqualTo(RunAdvice.Action.WAIT);
    }
}
