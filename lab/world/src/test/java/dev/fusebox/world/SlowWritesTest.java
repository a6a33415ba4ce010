package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How much later a job restarts while each status write takes 20 s. */
class SlowWritesTest {
    private static final int WRITE_SECONDS = 20;
    private static final int SIZE = 4;
    private static final int DEADLINE_SECONDS = 120;

    enum Failure {
        COMMAND_FAILS,
        POD_IS_KILLED,
        POD_IS_DELETED_BY_FORCE,
        POD_IS_EVICTED;

        void inject(World world, SimJob job, SimPod pod) {
            switch (this) {
                case COMMAND_FAILS -> job.failCommand(pod);
                case POD_IS_KILLED -> {
                    pod.crash();
                    pod.killAgent(1);
                }
                case POD_IS_DELETED_BY_FORCE -> world.api.remove(pod.path);
                case POD_IS_EVICTED -> pod.evict();
            }
        }
    }

    private record Run(List<Double> restartSeconds, String timeline) {}

    /** The second failure comes that long after the first restart. After 18 s it meets the end of the first write. */
    @ParameterizedTest
    @CsvSource({
        "COMMAND_FAILS, 1, COMMAND_FAILS",
        "COMMAND_FAILS, 18, POD_IS_KILLED",
        "POD_IS_KILLED, 5, COMMAND_FAILS",
        "POD_IS_KILLED, 0, POD_IS_DELETED_BY_FORCE",
        "POD_IS_DELETED_BY_FORCE, 5, POD_IS_KILLED",
        "POD_IS_EVICTED, 5, POD_IS_EVICTED"
    })
    void jobOfFixedSizeRestartsAtMostTwoSecondsLaterThanWithFastWrites(Failure first, int pause, Failure second) {
        Run fast = restarts(0, pause, List.of(first, second));
        Run slow = restarts(WRITE_SECONDS, pause, List.of(first, second));

        assertThat(slow.restartSeconds())
                .as(slow::timeline)
                .zipSatisfy(
                        fast.restartSeconds(), (late, early) -> assertThat(late).isLessThanOrEqualTo(early + 2));
    }

    @Test
    void elasticJobThatLosesFewerThanMinMembersDoesNotWaitForAWrite() {
        assertThat(secondsToGoOnWithout(1)).isLessThan(WRITE_SECONDS / 2.0);
    }

    @Test
    void elasticJobThatLosesMinMembersWaitsForTwoWrites() {
        assertThat(secondsToGoOnWithout(2)).isBetween(2.0 * WRITE_SECONDS, 2.5 * WRITE_SECONDS);
    }

    private static Run restarts(int writeSeconds, int pauseSeconds, List<Failure> failures) {
        try (World world = new World(1, SIZE)) {
            SimJob job = startJob(world, SIZE, writeSeconds);
            List<Double> seconds = new ArrayList<>();
            for (Failure failure : failures) {
                long epoch = job.referee.latestEpoch();
                double from = world.now();
                failure.inject(world, job, world.groups.getFirst().pod(seconds.size()));
                while (job.referee.latestEpoch() == epoch || !job.runsInAllPods()) {
                    assertThat(world.now() - from).as(world::timeline).isLessThan(DEADLINE_SECONDS);
                    world.run(0.05);
                }
                seconds.add(world.now() - from);
                world.run(pauseSeconds);
            }
            long epoch = job.referee.latestEpoch();
            assertThat(world.runUntil(job::goesOn, DEADLINE_SECONDS))
                    .as(world::timeline)
                    .isTrue();
            assertThat(job.referee.latestEpoch()).as(world::timeline).isEqualTo(epoch);
            assertThat(job.referee.violations()).as(world::timeline).isEmpty();
            return new Run(seconds, world.timeline());
        }
    }

    /** Runs a job with {@code minMembers: 2}, and powers off that many of its nodes. */
    private static double secondsToGoOnWithout(int nodes) {
        try (World world = new World(1, SIZE)) {
            SimJob job = startJob(world, 2, WRITE_SECONDS);
            long epoch = job.referee.latestEpoch();
            double from = world.now();
            world.nodes.subList(0, nodes).forEach(node -> node.powerOff());
            assertThat(world.runUntil(() -> job.referee.latestEpoch() > epoch, DEADLINE_SECONDS))
                    .as(world::timeline)
                    .isTrue();
            return world.now() - from;
        }
    }

    private static SimJob startJob(World world, int minMembers, int writeSeconds) {
        SimGroup group = world.addGroup("job", SIZE, "'podAction':'None'");
        SimJob job = new SimJob(world, group, new JobSettings(minMembers, 1, 5, true, false, true));
        // Saves and starts take their shortest times, so that two runs differ only in their writes.
        job.random = () -> 0;
        assertThat(world.runUntil(job::goesOn, DEADLINE_SECONDS))
                .as(world::timeline)
                .isTrue();
        world.run(10);
        world.operators.statusWriteSeconds = writeSeconds;
        return job;
    }
}
