package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.PodForceDeleted;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs jobs through faults. {@code -Dfusebox.world.jobs=FIRST-LAST} chooses other seeds; one alone is printed. */
class JobSeedsTest {
    private static final int PROGRESS_SEEDS = 1_000;

    @Test
    void supervisedJobRunsOneEpochAtATimeAndGoesOnAfterItsFaults() {
        String[] range = System.getProperty("fusebox.world.jobs", "0-24").split("-", -1);
        runSeeds(Integer.parseInt(range[0]), Integer.parseInt(range[range.length - 1]));
    }

    @Test
    @Tag("long")
    void supervisedJobGoesOnAfterItsFaultsInAHundredSeeds() {
        runSeeds(0, 99);
    }

    private static void runSeeds(int first, int last) {
        assertThat(first).as("the first seed").isLessThanOrEqualTo(last);
        List<String> failures = IntStream.rangeClosed(first, last)
                .parallel()
                .mapToObj(seed -> failure(seed, first == last))
                .flatMap(Optional::stream)
                .toList();
        assertThat(failures).as("%d failed seeds", failures.size()).isEmpty();
    }

    /** The pod goes after the new group has come, or before. */
    @ParameterizedTest
    @ValueSource(doubles = {0, 1})
    void commandOfAPodThatIsDeletedByForceJustAfterItsGroupEndsBeforeTheNextEpoch(double absentSeconds) {
        try (World world = new World(5832, 6)) {
            SimGroup group = world.addGroup("job", 4, "'podAction':'None'");
            SimJob job = new SimJob(world, group, new JobSettings(2, 5, 30, true, true, false));
            assertThat(world.runUntil(job::goesOn, 60)).isTrue();
            job.slowestPod = Optional.of(group.pod(1));

            group.deleteFor(absentSeconds);
            world.run(0.03);
            new PodForceDeleted().inject(world, group.pod(1), 0);

            assertThat(JobSeed.awaitSteadyJob(world, job)).as(world::timeline).isTrue();
            assertThat(job.referee.latestEpoch()).as(world::timeline).isGreaterThan(1);
            assertThat(job.referee.violations()).as(world::timeline).isEmpty();
        }
    }

    @Test
    void firstEpochDoesNotCountOnASupervisorThatWasKilledBeforeItKnewItsGroup() {
        JobSeed run = JobSeed.run(9259);
        assertThat(run.timeline()).containsSubsequence("the supervisor of m2 is killed", "epoch 1 Forming");
        assertThat(run.violations()).isEmpty();
    }

    @Test
    void simulatedJobRepeatsTheSameTimelineForTheSameSeed() {
        assertThat(JobSeed.run(0).timeline())
                .contains("the command of m0 in epoch 1 starts")
                .isEqualTo(JobSeed.run(0).timeline());
    }

    private static Optional<String> failure(int seed, boolean printed) {
        try {
            JobSeed run = JobSeed.run(seed);
            if (printed) {
                System.out.println(run.timeline());
            } else if (seed > 0 && seed % PROGRESS_SEEDS == 0) {
                System.out.println("job seed " + seed + " is done");
            }
            return run.violations().isEmpty() ? Optional.empty() : Optional.of(run.toString());
        } catch (RuntimeException | AssertionError thrown) {
            throw new AssertionError("seed " + seed + " threw", thrown);
        }
    }
}
