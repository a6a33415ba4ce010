package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.proto.v1.Blame;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.RunAdvice;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The parts of the model of {@code fusebox-run} that no trace replays. */
class SupervisorModelTest {
    private final FailureCounts counts = new FailureCounts(3);

    @Test
    void supervisorGivesUpAtTheNinthFailureWithoutAKnownCause() {
        assertThat(IntStream.rangeClosed(1, 9).filter(epoch -> {
                    counts.charge(epoch, false, false, true);
                    return !counts.settle("m0", Optional.empty());
                }))
                .containsExactly(9);
    }

    @Test
    void blameOfTheOperatorReplacesTheSupervisorsOwnCharge() {
        for (int epoch = 1; epoch <= 3; epoch++) {
            counts.charge(epoch, true, true, false);
            Blame another = Blame.newBuilder().setEpoch(epoch).addCharged("m1").build();
            counts.settle("m0", Optional.of(another));
        }
        assertThat(counts.mayRestart()).isTrue();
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
