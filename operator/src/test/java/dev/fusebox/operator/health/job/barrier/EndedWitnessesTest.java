package dev.fusebox.operator.health.job.barrier;

import static dev.fusebox.operator.health.job.barrier.TestingFence.A;
import static dev.fusebox.operator.health.job.barrier.TestingFence.B;
import static dev.fusebox.operator.health.job.barrier.TestingFence.C;
import static dev.fusebox.operator.health.job.barrier.TestingFence.D;
import static dev.fusebox.operator.health.job.barrier.TestingFence.FOR_EVER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.health.input.NodeState;
import org.junit.jupiter.api.Test;

/** A new leader hears no pod, and finds that D has gone. */
class EndedWitnessesTest {
    private final TestingFence job =
            TestingFence.successor(TestingFence.running().toStore()).deleteByForce(D);

    @Test
    void fenceTimeCountsFromTheGracePeriodOfAWitnessThatHasGoneFromAReadyNode() {
        job.deleteByForce(B).deleteByForce(C).evaluate();

        // The grace period and 2 s, and then the fence time.
        assertThat(job.mayRunUntil(A)).isEqualTo(76_000L);
    }

    @Test
    void witnessThatHasGoneFromASilentNodeMayStillWork() {
        job.deleteByForce(B).deleteByForce(C);
        job.nodeOf(B, NodeState.SILENT).nodeOf(C, NodeState.SILENT).nodeOf(D, NodeState.SILENT);

        assertThat(job.evaluate().mayRunUntil(A)).isEqualTo(FOR_EVER);
    }

    @Test
    void podsThatAreEnoughForAnEpochMayWorkWithoutTheWitness() {
        assertThat(job.evaluate().mayRunUntil(A)).isEqualTo(FOR_EVER);
    }
}
