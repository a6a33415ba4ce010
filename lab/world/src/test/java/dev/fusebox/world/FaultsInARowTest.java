package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.NodeDefect;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sample JobSet with two pods, on four of six nodes. Each story prints its figures, for comparison with a real cluster. */
class FaultsInARowTest {
    /** The job trains again when it has made this many steps. */
    private static final int STEPS = 8;

    private final World world = new World(1, 6, UnattendedJob.GRANTS);
    private final Program program = new Program(world, 2);
    private final IdleTime idle = new IdleTime(world, program::rests);

    @SuppressWarnings("NullAway.Init")
    private UnattendedJob job;

    @BeforeEach
    void start() {
        world.run(Limits.WARM_UP_SECONDS);
        job = new UnattendedJob(
                world,
                new UnattendedJob.Shape(SimOwner.JOB_SET, 2, 1, 2, 10, false, false),
                "unattended",
                FailurePolicy.RECOMMENDED_JOB_SET);
        job.workload.scheduler.taken.addAll(world.nodes.subList(4, 6));
        job.job.saveSeconds = OptionalDouble.of(0.1);
        job.run(program);
        program.reportsSteps = true;
        program.failsWithPeers = true;
        program.defectStep = () -> 1;
        assertThat(trainsAfter("the start")).as(world::timeline).isTrue();
    }

    @AfterEach
    void noPromiseIsBroken() {
        world.close();
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }

    @Test
    void jobSurvivesASecondBadNodeWhileTheFirstIsStillBroken() {
        SimNode first = job.workload.pod(1).node;
        first.defects.add(NodeDefect.GPU_RAISES);
        assertThat(trainsAfter("a bad node")).as(world::timeline).isTrue();
        idle.runUntil(() -> !first.isHeld(), 2 * UnattendedScenario.HOUR, program::skip);

        job.workload.pod(1).node.defects.add(NodeDefect.GPU_RAISES);
        assertThat(trainsAfter("a second bad node")).as(world::timeline).isTrue();
    }

    @Test
    void jobLeavesANodeThatStartsNoPod() {
        job.workload.pod(1).node.defects.add(NodeDefect.GPU_LOST);
        assertThat(trainsAfter("a lost GPU")).as(world::timeline).isTrue();
    }

    @Test
    void jobThatHasWorkedSurvivesTwelveFaultsThatPass() {
        // No later run reaches a checkpoint, which ends a job that has never run for ten minutes.
        idle.runUntil(() -> false, 660, program::skip);
        int survived = 0;
        for (String kind : "crash evict evict crash evict evict evict kill crash kill kill kill".split(" ", -1)) {
            SimPod pod = job.workload.pod(kind.equals("evict") ? 1 : survived % 2);
            switch (kind) {
                case "crash" -> program.crash(pod, Crash.EXCEPTION);
                case "evict" -> pod.evict();
                default -> pod.killForMemory();
            }
            assertThat(trainsAfter("fault " + (survived + 1) + ", " + kind))
                    .as(world::timeline)
                    .isTrue();
            survived++;
        }
    }

    @Test
    void fifthEvictionOfARankCostsAboutAsMuchAsTheFirst() {
        List<Long> waits = new ArrayList<>();
        while (waits.size() < 5) {
            double from = world.now();
            int created = job.workload.createdPods();
            job.workload.pod(1).evict();
            idle.runUntil(() -> job.workload.createdPods() > created, 700, program::skip);
            waits.add(Math.round(world.now() - from));
            assertThat(trainsAfter("a new pod after " + waits.getLast() + " s"))
                    .as(world::timeline)
                    .isTrue();
        }
        assertThat(waits.getLast()).isLessThan(waits.getFirst() + 30);
        assertThat(job.workload.restarts()).isZero();
    }

    /** Runs until a new run trains or the JobSet has failed, for at most ten minutes. Returns whether the job trains. */
    private boolean trainsAfter(String fault) {
        double from = world.now();
        int starts = program.starts();
        BooleanSupplier trains = () -> program.starts() > starts && program.steadySeconds() >= STEPS;
        // The fault takes effect first, because the job would otherwise seem to rest.
        world.run(1);
        idle.runUntil(() -> trains.getAsBoolean() || job.workload.hasFailed(), 600, program::skip);
        System.out.printf(
                "%s: %s after %.0f s, with %d restarts of the JobSet%n",
                fault, trains.getAsBoolean() ? "trains" : "is down", world.now() - from, job.workload.restarts());
        return trains.getAsBoolean();
    }
}
