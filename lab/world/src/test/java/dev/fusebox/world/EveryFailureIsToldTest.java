package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.JobSettings;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.AgentsLoseOperator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** One of three pods ends, and no node has room for another, whose join would notify the survivors too. */
class EveryFailureIsToldTest {
    private final World world = new World(1, 3);
    private final SimGroup group = world.addGroup("job", 3, "'podAction':'None'");
    private List<SimPod> survivors = List.of();

    /** What happens to the control plane just before the fault. */
    enum Operator {
        PRESENT,
        CHANGES,
        UNREACHABLE
    }

    private SimJob training() {
        SimJob job = new SimJob(world, group, new JobSettings(3, 600, 600, false, false, false, 0, true));
        job.labelled = true;
        job.usePatientSettings();
        job.saveSeconds = OptionalDouble.of(60);
        return job;
    }

    private SimPod start(Operator operator) {
        await(() -> group.job.map(SimJob::goesOn).orElseGet(group::isWhole), 60);
        world.run(15);
        world.nodes.forEach(node -> node.setUnschedulable(true));
        survivors = group.pods().subList(0, 2);
        switch (operator) {
            case PRESENT -> {}
            case CHANGES -> world.operators.leader().orElseThrow().lose(60);
            case UNREACHABLE -> new AgentsLoseOperator().inject(world, group.pod(0), 20);
        }
        return group.pod(2);
    }

    private void await(BooleanSupplier condition, double seconds) {
        assertThat(world.runUntil(condition, seconds)).as(world::timeline).isTrue();
    }

    private void expectBurnWithin(double seconds, SimPod named) {
        await(() -> survivors.stream().allMatch(pod -> world.referee.notices.wasTold(pod, 1)), seconds);
        await(() -> group.status().at("/incidents/0/podUIDs/0").asText().equals(named.name), 60);
    }

    private void expectNoBurnFor(double seconds) {
        world.run(seconds);
        assertThat(survivors).as(world::timeline).noneMatch(pod -> world.referee.notices.wasTold(pod, 1));
    }

    private String how() {
        return group.status().at("/incidents/0/how").asText();
    }

    @AfterEach
    void refereesFindNothing() {
        world.run(80);
        world.close();
        assertThat(world.referee.violations()).as(world::timeline).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Operator.class)
    void podThatTheKubeletFailsBurnsAPlainGroup(Operator operator) {
        SimPod pod = start(operator);
        pod.failByKubelet();
        expectBurnWithin(50, pod);
    }

    @ParameterizedTest
    @EnumSource(Operator.class)
    void evictionBurnsNoPlainGroup(Operator operator) {
        start(operator).evict();
        expectNoBurnFor(90);
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void podThatIsDeletedWhileFrozenHasFailed(boolean wrapped, boolean byForce) {
        if (wrapped) {
            training();
        } else {
            group.edit("'detection':{'unresponsiveTimeoutMilliseconds':60000}");
        }
        SimPod pod = start(Operator.PRESENT);
        pod.setFrozen(true);
        world.run(25);
        if (byForce) {
            world.api.remove(pod.path);
        } else {
            pod.evict();
        }
        expectBurnWithin(3, pod);
    }

    @Test
    void rankThatVanishesBetweenTwoLeadersEndsTheEpoch() {
        training();
        SimPod pod = start(Operator.CHANGES);
        pod.node.kubeletSilent = true;
        world.api.remove(pod.path);
        expectBurnWithin(50, pod);
    }

    @Test
    void evictedRankSavesAndThenEndsTheEpoch() {
        training();
        SimPod pod = start(Operator.PRESENT);
        pod.evict();
        expectNoBurnFor(59);
        expectBurnWithin(5, pod);
        assertThat(how()).isEqualTo("Left");
    }

    @Test
    void evictedRankEndsTheEpochWithoutAnOperator() {
        training().saveSeconds = OptionalDouble.of(1);
        SimPod pod = start(Operator.UNREACHABLE);
        pod.evict();
        expectBurnWithin(4, pod);
    }

    @Test
    void nodeThatDiesDuringASaveIsToldLikeAnyLostNode() {
        training();
        SimPod pod = start(Operator.PRESENT);
        pod.evict();
        world.run(8);
        pod.node.powerOff();
        expectBurnWithin(15, pod);
        assertThat(how()).isEqualTo("Silent");
    }

    @ParameterizedTest
    @EnumSource(Operator.class)
    void evictionOfAFinishedRankBurnsNothing(Operator operator) {
        SimJob job = training();
        job.saveSeconds = OptionalDouble.of(0.1);
        SimPod pod = start(operator);
        job.finishCommand(pod);
        world.run(2);
        pod.evict();
        expectNoBurnFor(90);
    }

    @Test
    void evictionBurnsNothingUnderOnJoinContinue() {
        training().continuesOnJoin = true;
        start(Operator.PRESENT).evict();
        expectNoBurnFor(90);
    }
}
