package dev.fusebox.world.twin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.BareJob;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.IndexedWorkload;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Plays the cases that testing/controllers/test_controller_model.py plays under the real controllers. */
class ControllerModelTest {
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/controller-cases.csv", numLinesToSkip = 1)
    void modelCountsPodsAndRestartsAsTheRealControllerDoes(ArgumentsAccessor row) {
        List<String> cells = row.toList().stream().map(String::valueOf).toList();
        FailurePolicy policy = new FailurePolicy(
                "OnFailure".equals(cells.get(2)),
                Integer.parseInt(cells.get(3)),
                Boolean.parseBoolean(cells.get(4)),
                Boolean.parseBoolean(cells.get(5)),
                Integer.parseInt(cells.get(6)));
        UnattendedJob.Shape shape =
                UnattendedJob.Shape.of("Job".equals(cells.get(1)) ? SimOwner.JOB : SimOwner.JOB_SET, 2);
        try (World world = new World(1, 3)) {
            IndexedWorkload workload = new BareJob(world, shape, policy, new Program(world, 2), 1).workload;
            world.run(60);
            for (String fault : cells.get(7).split(" ", -1)) {
                SimPod pod = workload.pod(fault.endsWith("0") ? 0 : 1);
                if (fault.startsWith("crash")) {
                    pod.crash();
                } else {
                    pod.evict();
                }
                world.run(60);
            }

            assertThat(workload.createdPods() + " " + workload.restarts() + " " + workload.hasFailed())
                    .as(world::timeline)
                    .isEqualTo(String.join(" ", cells.subList(8, 11)));
        }
    }
}
