package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.LastingFault;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A NetworkPolicy closes the agents' port in all pods of a running job. */
class BlockedPortsTest extends UnattendedScenario {
    private void startAndBlock(String profile, int pods) {
        startAndBlock(profile, pods, false);
    }

    private void startAndBlock(String profile, int pods, boolean needsRanks) {
        world = new World(1, 6, UnattendedJob.GRANTS);
        world.run(Limits.WARM_UP_SECONDS);
        job = new UnattendedJob(
                world, UnattendedJob.Shape.of(SimOwner.JOB, pods), profile, FailurePolicy.unlimited(SimOwner.JOB));
        job.job.statesRanksUnder = Optional.of(profile);
        job.job.ignoresStatedRanks = needsRanks;
        job.job.saveSeconds = OptionalDouble.of(0.1);
        job.group.tolerationSeconds = Integer.MAX_VALUE;
        await(job::works, 60);
        world.run(5);
        job.group.pods().forEach(pod -> pod.setAgentPortBlocked(true));
        job.workload.onScheduled.add(pod -> pod.setAgentPortBlocked(true));
    }

    private boolean stepsAside(int index) {
        return job.workload
                .scheduled(index)
                .filter(pod -> world.timeline().contains("the supervisor of " + pod + " steps aside"))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource({"unattended, 3, 90, 0", "unattended, 2, 240, 2", "training, 3, 150, 0", "training, 2, 150, 0"})
    void allCommandsStepAside(String profile, int pods, int seconds, int evictions) {
        startAndBlock(profile, pods);
        double since = world.now();

        await(() -> IntStream.range(0, pods).allMatch(this::stepsAside), seconds);

        System.out.printf("%d pods under %s step aside after %.0f s%n", pods, profile, world.now() - since);
        world.run(60);
        assertThat(actions("evicted")).as(world::timeline).hasSize(evictions);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unattended", "training"})
    void commandsThatNeedTheirRanksGetThemWithTheOrder(String profile) {
        startAndBlock(profile, 3, true);

        await(() -> IntStream.range(0, 3).allMatch(this::stepsAside), 150);

        assertThat(job.group.pods()).allMatch(pod -> SimJob.ranksAside(pod) == 3);
        expectAfter(60);
    }

    @Test
    void noCommandStepsAsideUntilTheStatusHasLostItsFence() {
        startAndBlock("unattended", 3);
        world.run(20);
        world.operators.groupsDelayed = true;
        world.run(70);
        assertThat(world.timeline()).doesNotContain("steps aside");

        world.operators.groupsDelayed = false;

        await(() -> stepsAside(0), 10);
        assertThat(job.group.status().has("fence")).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void podThatStepsAsideAndIsCutOffIsNotReplaced(boolean leaderChanges) {
        startAndBlock("unattended", 3);
        await(() -> stepsAside(0), 90);

        inject(LastingFault.NODE_CUT_OFF, 0);
        if (leaderChanges) {
            leader().crash();
        }
        world.run(30);
        job.workload.onScheduled.removeLast();
        job.group.pods().forEach(pod -> pod.setAgentPortBlocked(false));
        pod(1).crash();
        pod(2).crash();

        expectAfter(400);
    }
}
