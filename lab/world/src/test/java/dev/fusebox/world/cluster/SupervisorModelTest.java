package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The parts of the model of {@code fusebox-run} that no trace replays. */
class SupervisorModelTest {
    private final FailureCounts counts = new FailureCounts(3);

    @Test
    void supervisorGivesUpAtTheNinthFailureWithoutAKnownCause() {
        assertThat(IntStream.rangeClosed(1, 9).filter(epoch -> {
                    counts.charge(epoch, false, false, true, false);
                    return !counts.settle("m0", Optional.empty(), false);
                }))
                .containsExactly(9);
    }

    @Test
    void blameOfTheOperatorReplacesTheSupervisorsOwnCharge() {
        for (int epoch = 1; epoch <= 3; epoch++) {
            counts.charge(epoch, true, true, false, false);
            Blame another = Blame.newBuilder().setEpoch(epoch).addCharged("m1").build();
            counts.settle("m0", Optional.of(another), false);
        }
        assertThat(counts.mayRestart()).isTrue();
    }

    @Test
    void failuresThatTheOperatorCountedCausePausesButUseUpNoRestart() {
        for (int epoch = 1; epoch <= 20; epoch++) {
            assertThat(counts.charge(epoch, true, true, false, true)).isEqualTo(epoch > 1);
            assertThat(counts.settle("m0", Optional.empty(), false)).isTrue();
        }
        assertThat(counts.mayRestart()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"Notify, false", "None, true"})
    void supervisorThatIsToldThatTheOperatorCountsGivesUpOnlyUnderFateNone(String fate, boolean givesUp) {
        try (World world = new World(1, 2, UnattendedJob.GRANTS)) {
            SimOwner owner = SimOwner.JOB;
            UnattendedJob job = new UnattendedJob(
                    world, UnattendedJob.Shape.of(owner, 2), "training", FailurePolicy.unlimited(owner));
            job.job.restarts = 1;
            job.group.edit("'fate':'" + fate + "'");
            world.run(30);
            OperatorMessage advice = OperatorMessage.newBuilder()
                    .setAdvice(RunAdvice.newBuilder().setOperatorCounts(true))
                    .build();
            SimPod pod = job.group.pod(0);

            for (int failure = 1; failure <= 2; failure++) {
                world.operators.leader().orElseThrow().send(new AgentPush(pod.name, advice));
                world.run(3);
                job.crash(pod, Crash.EXCEPTION);
                world.run(60);
            }

            assertThat(world.timeline().contains("the supervisor of " + pod + " gives up"))
                    .as(world::timeline)
                    .isEqualTo(givesUp);
        }
    }

    @Test
    void commandsThatStepAsideWorkWithoutAnEpoch() {
        try (World world = new World(1, 2, UnattendedJob.GRANTS)) {
            Program program = new Program(world, 2);
            UnattendedJob job = new UnattendedJob(world, UnattendedJob.Shape.of(SimOwner.JOB, 2));
            job.run(program);
            job.job.imageReadyAt = 30;
            world.run(20);
            OperatorMessage advice = OperatorMessage.newBuilder()
                    .setAdvice(RunAdvice.newBuilder().setAction(RunAdvice.Action.STEP_ASIDE))
                    .build();
            job.group
                    .pods()
                    .forEach(pod -> world.operators.leader().orElseThrow().send(new AgentPush(pod.name, advice)));
            world.run(30);

            assertThat(program.isSteady()).as(world::timeline).isTrue();
            assertThat(job.job.referee.latestEpoch()).as(world::timeline).isZero();
        }
    }
}
