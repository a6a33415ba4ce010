package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.NodeDefect;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;

class IdleTimeTest {
    private static final int SECONDS = 4_200;

    /** What a run has shown. The bad node's taint expires after an hour. */
    private record Run(List<String> actions, double releasedAt, long steps, double networkSeconds) {}

    @Test
    void operatorTakesTheSameActionsInTheSameOrderWhenIdleTimeIsSkipped() {
        Run whole = play(false);
        Run skipping = play(true);

        assertThat(whole.actions()).contains("held n0", "released n1").endsWith("released n0");
        assertThat(skipping.actions()).isEqualTo(whole.actions());
        assertThat(skipping.releasedAt() - whole.releasedAt()).isBetween(-30.0, 0.02 * 3_600 + 14);
        assertThat(skipping.steps() - whole.steps()).isBetween(-60L, 60L);
        assertThat(skipping.networkSeconds()).isLessThan(SECONDS / 3.0);
    }

    private static Run play(boolean skips) {
        try (World world = new World(1, 20, UnattendedJob.GRANTS)) {
            world.operators.busy = true;
            world.run(Limits.WARM_UP_SECONDS);
            Program program = new Program(world, 3);
            UnattendedJob job = new UnattendedJob(world, UnattendedJob.Shape.of(SimOwner.JOB_SET, 3));
            job.run(program);
            job.job.saveSeconds = OptionalDouble.of(1);
            SimNode bad = world.nodes.getFirst();
            world.after(100, () -> bad.defects.add(NodeDefect.GPU_RAISES));
            world.after(1_200, world.nodes.get(1)::powerOff);
            world.after(2_000, world.nodes.get(1)::powerOn);
            world.after(2_800, () -> program.crash(job.workload.pod(2), Crash.SEGFAULT));

            IdleTime idle = new IdleTime(world, program::isSteady);
            double heldUntil = 0;
            while (world.now() < SECONDS) {
                boolean held = bad.isHeld();
                program.skip(skips ? idle.skip((int) (SECONDS - world.now())) : 0);
                world.run(1);
                heldUntil = held ? world.now() : heldUntil;
            }
            assertThat(job.violations()).as(world::timeline).isEmpty();
            return new Run(world.referee.actions(), heldUntil, program.checkpoint(), world.hosts.nowNanos() / 1e9);
        }
    }
}
