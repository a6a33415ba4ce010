package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.LastingFault;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A labelled job goes back to its controller when nothing else helps, whatever happens to the operator's leader. */
class HandOverTest extends UnattendedScenario {
    @Test
    void countOfFailuresSurvivesAChangeOfLeader() {
        start();
        job.job.endsAtFailure = true;
        for (int time = 0; time < 4; time++) {
            world.run(100);
            job.requestBurn(pod(0));
            expectRecoveryWithin(20);
            leader().crash();
        }
        world.run(100);
        job.requestBurn(pod(0));

        await(() -> job.group.replicas == 0, 10);
    }

    @Test
    void waitOfTenMinutesSurvivesAChangeOfLeaderAndStandsDuringAPause() {
        start();
        job.group.editRemediation("'mode':'Observe'");
        inject(LastingFault.POD_PARTITIONED, 0);
        world.run(330);
        leader().crash();
        job.group.editRemediation("'pauseRequests':['me']");
        world.run(630);
        assertThat(job.group.reason("Stalled")).isEqualTo("MembersCannotStart");
        job.group.editRemediation("'pauseRequests':[]");
        world.run(280);
        assertThat(job.job.handedOverAt).as(world::timeline).isZero();

        await(() -> job.job.handedOverAt > 0, 40);
    }

    @Test
    void newPodsOfARestartedJobSetDoNotInheritTheWaitOfTheOldOnes() {
        world = new World(1, 4, UnattendedJob.GRANTS);
        world.run(Limits.WARM_UP_SECONDS);
        FailurePolicy oneRestart = new FailurePolicy(false, 0, false, false, 1);
        job = new UnattendedJob(world, UnattendedJob.Shape.of(SimOwner.RESTARTING_JOB_SET, 2), "training", oneRestart);
        await(job::works, 60);
        world.split(List.of(pod(1)));
        pod(1).operatorBlocked = true;
        job.workload.onScheduled.add(pod -> pod.operatorBlocked = pod.index() == 1);
        await(() -> job.workload.restarts() == 1, 900);

        world.run(180);
        assertThat(job.workload.hasFailed()).as(world::timeline).isFalse();
        pod(1).operatorBlocked = false;
        expectRecoveryWithin(120);
    }

    @Test
    void jobWhoseNewPodStartsSlowlyIsHandedOverOnlyAfterThreeQuartersOfAnHour() {
        start();
        world.operators.busy = true;
        job.job.imageReadyAt = 2 * HOUR;
        pod(0).evict();
        world.run(2_700);
        assertThat(job.job.handedOverAt).as(world::timeline).isZero();

        await(() -> job.job.handedOverAt > 0, 30);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void podThatHearsNoOperatorExitsOnceUnlessItsGroupIsPaused(boolean paused) {
        start();
        job.group.editRemediation(paused ? "'pauseRequests':['me']" : "'pauseRequests':[]");
        world.run(5);
        job.group.pods().forEach(pod -> pod.operatorBlocked = true);
        job.requestBurn(pod(0));
        world.run(590);
        assertThat(job.job.handedOverAt).isZero();

        world.run(700);
        assertThat(world.timeline().lines().filter(line -> line.endsWith("hands over")))
                .as(world::timeline)
                .hasSize(paused ? 0 : 3);
        assertThat(job.job.referee.latestEpoch()).isOne();
    }
}
