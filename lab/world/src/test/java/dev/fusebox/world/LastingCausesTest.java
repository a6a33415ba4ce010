package dev.fusebox.world;

import static dev.fusebox.world.UnattendedScenario.HOUR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.rules.Limits;
import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.FailurePolicy;
import dev.fusebox.world.cluster.IdleTime;
import dev.fusebox.world.cluster.NodeDefect;
import dev.fusebox.world.cluster.Program;
import dev.fusebox.world.cluster.ProgramProbes;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.World;
import java.util.List;
import java.util.OptionalDouble;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The recommended JobSet, with three pods on eight nodes, meets a cause that outlasts a restart: a broken node, an outage
 * or a bug. Each story prints its figures.
 */
class LastingCausesTest {
    private static final int PODS = 3;
    private static final int LOAD_SECONDS = 10;

    private final World world = new World(1, 8, UnattendedJob.GRANTS);
    private final Program program = new Program(world, PODS);
    private final IdleTime idle = new IdleTime(world, program::rests);

    @SuppressWarnings("NullAway.Init") // Each test calls start first.
    private UnattendedJob job;

    /** How a bug ends each run of one rank. */
    enum Bug {
        RAISES,
        KILLS_ITS_CONTAINER
    }

    @AfterEach
    void noPromiseIsBroken() {
        world.close();
        assertThat(job.violations()).as(world::timeline).isEmpty();
    }

    /** The two ends of a dead link look alike, so the sound one may be left first. */
    @ParameterizedTest
    @CsvSource({"GPU_HANGS, 0, 1", "GPU_HANGS, 2, 1", "DEAD_LINK, 0, 2", "DEAD_LINK, 2, 2"})
    void namedHangOrDeadLinkLeadsOffTheNode(NodeDefect defect, int index, int mostEvictions) {
        start(true);
        ProgramProbes.watch(world, job.job, program);
        SimNode broken = job.workload.pod(index).node;
        broken.defects.add(defect);

        double seconds = secondsUntil(program::isSteady, HOUR);

        System.out.printf("%s: works after %.0f s, with %s%n", defect, seconds, world.referee.actions());
        assertThat(broken.isHeld()).as(world::timeline).isTrue();
        assertThat(evictions()).as(world::timeline).hasSizeBetween(1, mostEvictions);
        assertThat(job.workload.restarts()).as(world::timeline).isZero();
    }

    @Test
    void twoNodesThatRaiseTheSameErrorAtOnceAreBothLeft() {
        start(true);
        List<SimNode> broken = List.of(job.workload.pod(0).node, job.workload.pod(1).node);
        broken.forEach(node -> node.defects.add(NodeDefect.GPU_RAISES));

        secondsUntil(program::isSteady, 300);

        assertThat(broken).as(world::timeline).allMatch(SimNode::isHeld);
        assertThat(evictions()).as(world::timeline).hasSize(2);
    }

    @Test
    void jobThatHasWorkedRidesOutAStorageOutageOfThreeQuartersOfAnHour() {
        start(true);
        pass(HOUR);
        int starts = program.starts();

        program.storageIsDown = true;
        pass(45 * 60);
        assertThat(job.group.reason("Stalled")).as(world::timeline).isEqualTo("RepeatedFailure");
        program.storageIsDown = false;
        double seconds = secondsUntil(program::isSteady, 5 * 60 + LOAD_SECONDS);

        System.out.printf(
                "an outage of 45 minutes: works %.0f s after it, with %d starts and %s%n",
                seconds, program.starts() - starts, world.referee.actions());
        assertThat(job.workload.restarts()).as(world::timeline).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void bugEndsAJobThatHasWorkedWithinNinetyMinutes(Bug bug) {
        expectEnd(bug, 60, true);
    }

    static Stream<Arguments> runs() {
        return Stream.of(Bug.values())
                .flatMap(bug -> Stream.of(20, 180, 600)
                        .flatMap(seconds -> Stream.of(true, false).map(steps -> Arguments.of(bug, seconds, steps))));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("runs")
    void bugEndsTheJobAlsoInShortAndLongRunsAndWithoutSteps(Bug bug, int runSeconds, boolean steps) {
        expectEnd(bug, runSeconds, steps);
    }

    private void expectEnd(Bug bug, int runSeconds, boolean steps) {
        start(steps);
        pass(HOUR);

        program.saves = false;
        world.after(2, () -> strike(bug));
        AtomicInteger starts = new AtomicInteger(program.starts());
        world.everySecond(() -> {
            if (starts.getAndSet(program.starts()) < program.starts()) {
                world.after(runSeconds, () -> strike(bug));
            }
        });
        double seconds = secondsUntil(job.workload::hasFailed, 90 * 60);
        pass(60);

        System.out.printf(
                "%s in runs of %d s %s steps: the JobSet fails after %.0f minutes, %d evictions and %d restarts%n",
                bug,
                runSeconds,
                steps ? "with" : "without",
                seconds / 60,
                evictions().size(),
                job.workload.restarts());
        assertThat(evictions()).as(world::timeline).hasSizeLessThanOrEqualTo(3);
        assertThat(world.nodes).as(world::timeline).noneMatch(SimNode::isHeld);
    }

    private void strike(Bug bug) {
        job.workload.scheduled(1).ifPresent(pod -> {
            switch (bug) {
                case RAISES -> program.crash(pod, Crash.EXCEPTION);
                case KILLS_ITS_CONTAINER -> pod.killForMemory();
            }
        });
    }

    private void start(boolean steps) {
        world.operators.busy = true;
        world.run(Limits.WARM_UP_SECONDS);
        job = new UnattendedJob(
                world,
                new UnattendedJob.Shape(SimOwner.JOB_SET, PODS, 1, PODS, 10, false, false),
                "unattended",
                FailurePolicy.RECOMMENDED_JOB_SET);
        job.job.saveSeconds = OptionalDouble.of(0.1);
        job.run(program);
        program.reportsSteps = steps;
        program.failsWithPeers = true;
        program.startSeconds = LOAD_SECONDS;
        secondsUntil(program::isSteady, 60);
    }

    private void pass(int seconds) {
        idle.runUntil(() -> false, seconds, program::skip);
    }

    private double secondsUntil(BooleanSupplier condition, int atMost) {
        double from = world.now();
        assertThat(idle.runUntil(condition, atMost, program::skip))
                .as(world::timeline)
                .isTrue();
        return world.now() - from;
    }

    private List<String> evictions() {
        return world.referee.actions().stream()
                .filter(action -> action.startsWith("evicted"))
                .toList();
    }
}
