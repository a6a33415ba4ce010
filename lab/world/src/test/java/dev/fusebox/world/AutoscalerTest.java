package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.LastingFault;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job fills its pool, and leaves a bad node. The cluster autoscaler takes {@code n0} as the template for a new one. */
class AutoscalerTest extends UnattendedScenario {
    private static final int NODES = 3;

    @ParameterizedTest
    @CsvSource({"true, 0", "false, 1"})
    void jobMovesToANewNodeIfTheAutoscalerKnowsTheTaintOrCopiesAnotherNode(boolean knowsTaint, int badNode) {
        startWithBadNode(knowsTaint, badNode);

        await(() -> world.nodes.size() > NODES, 180);
        expectRecoveryWithin(120);
        assertThat(pod(badNode).node).as(world::timeline).isSameAs(node(NODES));
    }

    @Test
    void autoscalerThatCopiesTheTaintAddsNoNodeAndThePodReturnsToTheBadOne() {
        startWithBadNode(false, 0);

        // The first wait for room is short, and the second lasts ten minutes.
        await(() -> actions("released").size() == 2, 900);
        await(() -> !node(0).pods().isEmpty(), 60);
        assertThat(world.nodes).as(world::timeline).hasSize(NODES);
    }

    private void startWithBadNode(boolean knowsTaint, int badNode) {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, NODES), NODES);
        job.workload.scheduler.autoscalerSeconds = OptionalDouble.of(90);
        job.workload.scheduler.autoscalerKnowsTaint = knowsTaint;
        inject(LastingFault.BAD_NODE, badNode);
    }
}
