package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.Fault;
import dev.fusebox.world.fault.NodeLost;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A labelled job meets a fault that never heals, and no repair is allowed. It must run, end, or be Stalled for longer
 * than the alert FuseboxGroupStalled waits.
 */
class LastingFaultsTest {
    private static final int FOR_EVER = 1_000_000;
    private static final int DEADLINE_SECONDS = 1_200;

    /** Longer than the alert's minute, and than a run of the program that always fails. */
    private static final int STEADY_SECONDS = 70;

    private enum Lasting {
        POD_CUT_OFF,
        POD_FROZEN,
        UNKILLABLE,
        ALWAYS_FAILS,
        NO_IMAGE,
        NO_OPERATOR,
        AGENT_DEAD,
        NODE_LOST
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 8, 11, 12, 13, 14, 15})
    void labelledJobRunsEndsOrIsStalled(int seed) {
        run(seed);
    }

    @Test
    @Tag("long")
    void labelledJobRunsEndsOrIsStalledAlsoAfterASecondFault() {
        IntStream.range(0, 500).parallel().forEach(LastingFaultsTest::run);
    }

    @Test
    void commandsOfAPausedGroupKeepWaitingForAFrozenPod() {
        try (World world = new World(1, 4)) {
            SimGroup group = world.addGroup("job", 3, "'podAction':'None','pauseRequests':['debugging']");
            SimJob job = new SimJob(world, group, new JobSettings(3, 10, 10, false, false, false));
            job.labelled = true;
            world.warmUp();
            group.pod(0).setFrozen(true);
            world.run(700);

            assertThat(world.timeline()).doesNotContain("hands over");
            assertThat(group.reason("Stalled")).isEqualTo("MembersCannotStart");
        }
    }

    private static void run(int seed) {
        try (World world = new World(seed, 5)) {
            SimGroup group = world.addGroup("job", 3, "'podAction':'None'");
            group.owner = world.pick(List.of(SimOwner.values()));
            SimJob job = new SimJob(
                    world, group, new JobSettings(3, 10, 10, false, world.random.nextBoolean(), false, 0, true));
            int kinds = Lasting.values().length;
            Lasting fault = Lasting.values()[seed % kinds];
            job.labelled = true;
            job.endsAtFailure = seed / kinds % 2 == 0;
            job.usePatientSettings();
            assertThat(world.runUntil(job::goesOn, 120)).as(world::timeline).isTrue();

            inject(fault, job, world.pick(group.pods()), world);
            if (seed >= 2 * kinds) {
                world.run(world.random.nextDouble(30));
                Fault second = world.pick(world.random.nextBoolean() ? Fault.ofJobs() : Fault.ofControlPlane());
                group.pods().stream()
                        .findFirst()
                        .ifPresent(pod -> second.inject(world, pod, world.random.nextDouble(1, 60)));
            }

            Supplier<String> story = () -> "seed " + seed + ", " + fault + world.timeline();
            assertThat(comesToRest(world, group, job)).as(story).isTrue();
            assertThat(job.referee.violations()).as(story).isEmpty();
            if (seed <= Lasting.ALWAYS_FAILS.ordinal()) {
                assertThat(group.replicas).as(story).isZero();
            }
        }
    }

    private static void inject(Lasting fault, SimJob job, SimPod pod, World world) {
        switch (fault) {
            case POD_CUT_OFF -> pod.setPeersBlocked(true);
            case POD_FROZEN -> pod.setFrozen(true);
            case AGENT_DEAD -> pod.killAgent(FOR_EVER);
            case NODE_LOST -> new NodeLost().inject(world, pod, FOR_EVER);
            case NO_OPERATOR -> {
                pod.operatorBlocked = true;
                job.failCommand(pod);
            }
            case ALWAYS_FAILS -> {
                job.failsAfterSeconds = OptionalDouble.of(20);
                job.failCommand(pod);
            }
            case NO_IMAGE -> {
                job.imageReadyAt = FOR_EVER;
                job.failCommand(pod);
                pod.evict();
            }
            case UNKILLABLE -> {
                job.slowestPod = Optional.of(pod);
                job.unkillable.add(pod);
                pod.group.pods().stream().filter(other -> other != pod).limit(1).forEach(job::failCommand);
            }
        }
    }

    private static boolean comesToRest(World world, SimGroup group, SimJob job) {
        BooleanSupplier rests = () -> job.goesOn()
                || group.replicas == 0
                || group.condition("Stalled").path("status").asText().equals("True");
        while (world.runUntil(rests, DEADLINE_SECONDS - world.now())) {
            if (!world.runUntil(() -> !rests.getAsBoolean(), STEADY_SECONDS)) {
                return true;
            }
        }
        return false;
    }
}
