package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.UnattendedJob.Shape;
import dev.fusebox.world.cluster.World;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The fence time without a hard lease, when most pods are cut off together. They never find themselves isolated, so
 * only their detector ends their epoch.
 */
class IslandFenceTest {
    @ParameterizedTest
    @CsvSource({
        "PhiAccrual, 1000",
        "Ping, 1000",
        "HeartbeatDeadline, 1000",
        "ChenEstimate, 1000",
        "HeartbeatPath, 1000",
        "GossipCounter, 1000",
        "GossipCounter, 200"
    })
    void commandsOfALargeIslandHaveEndedBeforeTheNextEpoch(String detector, int interval) {
        try (World world = new World(1, 10, UnattendedJob.GRANTS)) {
            Shape shape = new Shape(SimOwner.JOB, 6, 1, 2, 10, false, false);
            UnattendedJob job = new UnattendedJob(world, shape, "training", FailurePolicy.unlimited(SimOwner.JOB));
            job.group.edit(
                    ("'detection':{'detector':'%s','heartbeatIntervalMilliseconds':%d,'timeoutMilliseconds':2000,"
                                    + "'suspicionTimeoutMilliseconds':%d,'unresponsiveTimeoutMilliseconds':1999}")
                            .formatted(detector, interval, interval));
            world.warmUp();
            List<SimPod> island = job.group.pods().subList(0, 4);
            job.job.unkillable.addAll(island);
            world.isolate(island.stream().map(pod -> pod.node).toList());

            world.run(120);

            assertThat(job.job.referee.latestEpoch()).as(world::timeline).isGreaterThan(1);
            assertThat(job.job.referee.violations()).as(world::timeline).isEmpty();
        }
    }
}
