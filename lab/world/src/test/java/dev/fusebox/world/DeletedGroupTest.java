package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.LastingFault;
import dev.fusebox.world.fault.PodForceDeleted;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The group of a running job is deleted, and created again with shorter timeouts. The referees watch for an overlap. */
class DeletedGroupTest extends UnattendedScenario {
    private void deleteGroup(int seconds, boolean leaderChanges) {
        job.group.deleteFor(seconds);
        world.run(0.5);
        if (leaderChanges) {
            leader().crash();
        }
    }

    /** Its commands use the whole grace period to save. */
    private void startElasticJob() {
        start(new UnattendedJob.Shape(SimOwner.JOB, 5, 1, 2, 90, false, false), 10);
        job.job.saveSeconds = OptionalDouble.of(90);
    }

    @ParameterizedTest
    @CsvSource({"0, false", "100, false", "0, true", "100, true"})
    void newGroupAdoptsTheRunningJobAndRestartsItAfterACrash(int absentSeconds, boolean leaderChanges) {
        start();

        deleteGroup(absentSeconds, leaderChanges);

        expectAfter(absentSeconds + 70);
        assertThat(job.works()).as(world::timeline).isTrue();
        assertThat(job.job.referee.latestEpoch()).as(world::timeline).isEqualTo(1);
        job.crash(pod(0), Crash.EXCEPTION);
        expectRecoveryWithin(20);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void jobThatCrashesWithoutAGroupRestartsUnderTheNewOne(boolean leaderChanges) {
        start();
        deleteGroup(40, leaderChanges);

        job.crash(pod(0), Crash.EXCEPTION);

        expectRecoveryWithin(40 + 75);
    }

    /** The deletion comes before the verdict, after it, or after the operator has removed the pods. */
    @ParameterizedTest
    @CsvSource({
        "0, 0, false",
        "0, 45, false",
        "33, 1, false",
        "55, 0, false",
        "0, 45, true",
        "33, 1, true",
        "55, 0, true"
    })
    void newGroupOutwaitsAnIsland(int afterSeconds, int absentSeconds, boolean leaderChanges) {
        startElasticJob();
        world.isolate(List.of(node(0), node(1)));
        world.run(afterSeconds);

        deleteGroup(absentSeconds, leaderChanges);

        expectRecoveryWithin(360);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void newGroupOutwaitsAPodThatIsCutOffAndDeletedByForceBeforeItComes(boolean leaderChanges) {
        startElasticJob();
        deleteGroup(25, leaderChanges);
        world.run(20);

        inject(LastingFault.NODE_CUT_OFF, 0);
        new PodForceDeleted().inject(world, pod(0), 0);

        expectRecoveryWithin(360);
    }
}
