package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.RequestFault;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.Fault;
import dev.fusebox.world.fault.NodeCutOff;
import dev.fusebox.world.fault.NodeLost;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Forced deletions meet other faults. {@code -Dfusebox.world.deadNodes=COUNT} runs more seeds. */
class DeadNodeSeedsTest {
    @Test
    void forcedDeletionBreaksNoInvariantWhateverElseFails() {
        runSeeds(Integer.getInteger("fusebox.world.deadNodes", 10));
    }

    @Test
    @Tag("long")
    void forcedDeletionBreaksNoInvariantInFortySeeds() {
        runSeeds(40);
    }

    private static void runSeeds(int seeds) {
        int forced =
                IntStream.range(0, seeds).parallel().map(DeadNodeSeedsTest::run).sum();
        System.out.println(seeds + " seeds had " + forced + " forced deletions");
        assertThat(forced).isGreaterThan(seeds / 4);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void forcedDeletionIsCompletedWhicheverRequestMeetsAFault(RequestFault fault) {
        IntStream.rangeClosed(1, requestsUntilForced(0, RequestFault.NONE))
                .parallel()
                .forEach(request -> requestsUntilForced(request, fault));
    }

    /** Injects the fault into that request after the eviction, and returns the number of such requests. */
    private static int requestsUntilForced(int request, RequestFault fault) {
        try (World world = new World(1, 4)) {
            SimGroup group = world.addGroup("job", 3, Scenario.EVICT);
            group.owner = SimOwner.JOB_SET;
            world.run(20);
            group.pod(0).node.powerOff();
            world.run(60);
            world.operators.requests.clear();
            world.operators.requestFaults =
                    () -> world.operators.requests.size() == request ? fault : RequestFault.NONE;
            group.editRemediation(Scenario.FORCE);
            world.runUntil(() -> !world.referee.forced.pods().isEmpty(), 360);
            assertThat(world.referee.forced.pods()).as(world::timeline).containsExactly("m0");
            assertThat(world.referee.wrongActions()).as(world::timeline).isEmpty();
            assertThat(group.status().at("/repairs/actions"))
                    .as(world::timeline)
                    .hasSize(1);
            return world.operators.requests.size();
        }
    }

    /** Loses a node for up to four minutes, with one more fault nearby. Returns the number of forced deletions. */
    private static int run(int seed) {
        try (World world = new World(seed, 6)) {
            SimGroup group = world.addGroup("job", 4, Scenario.FORCE);
            group.owner = world.pick(List.of(SimOwner.values()));
            JobSettings settings = new JobSettings(
                    world.pick(List.of(3, 4)),
                    world.pick(List.of(5, 70)),
                    world.pick(List.of(30, 90)),
                    world.random.nextBoolean(),
                    world.random.nextBoolean(),
                    false);
            SimJob job = new SimJob(world, group, settings);
            world.log("seed " + seed + ": " + group.owner + ", " + settings);
            world.warmUp();
            Fault loss = world.pick(List.of(new NodeCutOff(), new NodeLost()));
            Fault other = world.pick(world.pick(List.of(Fault.all(), Fault.ofJobs(), Fault.ofControlPlane())));
            world.run(Math.max(
                    schedule(world, loss, group.pod(0), 15, world.random.nextDouble(45, 240)),
                    schedule(
                            world,
                            other,
                            group.pod(world.random.nextInt(2)),
                            world.random.nextDouble(90),
                            world.random.nextDouble(1, 60))));
            assertThat(world.runUntil(job::goesOn, 240)).as(world::timeline).isTrue();
            assertThat(world.referee.wrongActions()).as(world::timeline).isEmpty();
            assertThat(job.referee.violations()).as(world::timeline).isEmpty();
            return world.referee.forced.pods().size();
        }
    }

    /** Returns the time until the fault's end. */
    private static double schedule(World world, Fault fault, SimPod victim, double delay, double seconds) {
        world.after(delay, () -> {
            world.log(fault + " at " + victim + " for " + (int) seconds + " s");
            fault.inject(world, victim, seconds);
        });
        return delay + seconds;
    }
}
