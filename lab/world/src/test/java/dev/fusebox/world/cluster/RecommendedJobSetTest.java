package dev.fusebox.world.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The model of the sample JobSet, and what the operator's own adapter reads from it. */
class RecommendedJobSetTest {
    @ParameterizedTest
    @CsvSource({"119, true, 0", "125, false, 1"})
    void onlyTheCodeForGivingUpFailsTheJobSet(int code, boolean fails, int restarts) {
        try (World world = new World(1, 3, UnattendedJob.GRANTS)) {
            UnattendedJob job = new UnattendedJob(
                    world,
                    UnattendedJob.Shape.of(SimOwner.JOB_SET, 2),
                    "unattended",
                    FailurePolicy.RECOMMENDED_JOB_SET);
            job.run(new Program(world, 2));
            world.run(20);
            assertThat(job.workload.rules().fatalCodes()).containsExactly(FailurePolicy.GIVEN_UP);

            job.workload.pod(1).setExitCode(code);
            job.workload.pod(1).crash();
            world.run(20);

            assertThat(job.workload.hasFailed()).as(world::timeline).isEqualTo(fails);
            assertThat(job.workload.rules().newPod().failuresLeft()).isEqualTo(100 - restarts);
        }
    }
}
