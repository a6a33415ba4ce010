package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.LastingFault;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** An unattended job gets a new pod for each one that it has lost. The bounds are virtual seconds. */
class ReplacementTest extends UnattendedScenario {
    @Test
    void forcedDeletionIsRepeatedIfTheKubeletSetsThePhaseBackAtOnce() {
        start();
        String path = pod(0).path;
        AtomicInteger resets = new AtomicInteger();
        world.api.model.watch(change -> {
            if (change.path().equals(path)
                    && change.after().at("/status/phase").asText().equals("Failed")
                    && resets.getAndIncrement() < 3) {
                world.after(0, () -> world.api.merge(path + "/status", "{'status':{'phase':'Running'}}"));
            }
        });
        job.job.unkillable.add(pod(0));
        job.requestBurn(pod(0));

        expectRecoveryWithin(180);
        assertThat(resets).hasValueGreaterThan(3);
    }

    @ParameterizedTest
    @CsvSource({
        "JOB, NODE_LOST, 50",
        "JOB, MACHINE_STOPPED, 50",
        "JOB, NODE_DELETED, 50",
        "JOB_SET, NODE_LOST, 50",
        "JOB_SET, NODE_CUT_OFF, 50",
        "JOB_SET, MACHINE_STOPPED, 50",
        "JOB_SET, NODE_DELETED, 50",
        "JOB_SET, POD_CUT_OFF, 60",
        "JOB_SET, POD_PARTITIONED, 60",
        "JOB_SET, POD_FROZEN, 60",
        "JOB_SET, UNKILLABLE, 180"
    })
    void lostPodIsEvictedDeletedByForceAndReplacedInTime(SimOwner owner, LastingFault fault, int seconds) {
        start(UnattendedJob.Shape.of(owner, 3), 6);
        inject(fault, 0);

        expectRecoveryWithin(seconds);
        assertThat(actions("evicted")).as(world::timeline).containsExactly("evicted m0");
        expectForced("m0");
    }

    @Test
    void nodeWithACommandThatCannotBeKilledIsClosedAndTheNewPodRunsOnAnother() {
        start();
        inject(LastingFault.UNKILLABLE, 0);

        expectRecoveryWithin(180);
        expectAfter(120, "held n0", "evicted m0");
        assertThat(pod(0).node).as(world::timeline).isNotSameAs(node(0));
    }

    @ParameterizedTest
    @EnumSource
    void jobOfAnyOwnerRecoversFromALostNodeAndThenAFrozenPod(SimOwner owner) {
        start(UnattendedJob.Shape.of(owner, 3), 6);
        inject(LastingFault.NODE_LOST, 0);
        expectRecoveryWithin(120);
        inject(LastingFault.POD_FROZEN, 1);
        expectRecoveryWithin(120);
    }

    @ParameterizedTest
    @CsvSource({"2, NODE_LOST", "2, POD_FROZEN", "2, POD_CUT_OFF", "6, RACK_LOST", "6, RACK_ISLAND"})
    void replacementNeedsNoQuorumAndIgnoresTheBreaker(int pods, LastingFault fault) {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, pods), pods + 2);
        inject(fault, 0);

        expectRecoveryWithin(80);
    }

    @Test
    void silentNodeIsTaintedBeforeItsPodIsRemovedAndReleasedWhenItIsBack() {
        start();
        node(0).powerOff();
        expectRecoveryWithin(50);
        node(0).powerOn();

        expectAfter(90, "held n0", "evicted m0", "released n0");
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 0"})
    void lostNodeNeedsProbesFromItsOwnZoneOnlyIfAnotherMemberIsThere(int nodesInZone, int tainted) {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, 4), 20);
        job.group.editRemediation("'maxUnhealthy':2");
        world.nodes.forEach(node -> node.setZone(world.nodes.indexOf(node) < nodesInZone ? "lost" : "other"));
        world.run(5);
        world.nodes.subList(0, nodesInZone).forEach(SimNode::powerOff);

        world.run(30);
        assertThat(actions("held")).as(world::timeline).hasSize(tainted);
        expectRecoveryWithin(90);
    }

    @Test
    void podOnASilentNodeUnderMaintenanceIsReplacedWithoutANodeAction() {
        start();
        world.api.setCondition(node(0).path, "VMEventScheduled", "True");
        node(0).powerOff();

        expectAfter(45);
        expectRecoveryWithin(35);
        expectAfter(0, "evicted m0");
    }

    @Test
    void partitionedPodOfAPairIsReplacedAlthoughOnlyItsNewPeerIsAccused() {
        start(UnattendedJob.Shape.of(SimOwner.STATEFUL_SET, 2), 4);
        inject(LastingFault.POD_PARTITIONED, 0);
        world.run(7);
        pod(1).evict();

        expectRecoveryWithin(240);
    }

    @Test
    void pendingPodOnASilentNodeIsReplaced() {
        start();
        inject(LastingFault.REPLACEMENT_LOST, 0);

        expectRecoveryWithin(150);
        expectForced("m0", "m3");
    }

    @Test
    void terminatingPodOnASilentNodeIsReplaced() {
        start();
        node(0).powerOff();
        pod(0).evict();

        expectRecoveryWithin(120);
        expectForced("m0");
    }

    @Test
    void allPodsOfALostNodeAreReplaced() {
        start(new UnattendedJob.Shape(SimOwner.JOB_SET, 6, 3, 6, 30, false, false), 3);
        inject(LastingFault.NODE_LOST, 0);

        expectRecoveryWithin(120);
        expectForced("m0", "m1", "m2");
    }

    @Test
    void jobWithoutASpareNodeRunsAgainWhenItsNodeIsBack() {
        start(UnattendedJob.Shape.of(SimOwner.JOB_SET, 3), 3);
        node(0).powerOff();
        world.run(120);
        node(0).powerOn();

        expectRecoveryWithin(90);
        expectAfter(0, "held n0", "evicted m0", "released n0");
    }

    @ParameterizedTest
    @EnumSource(names = {"NODE_LOST", "POD_FROZEN", "POD_CUT_OFF"})
    void elasticJobGoesOnWithoutALostPodAndGetsItBack(LastingFault fault) {
        start(new UnattendedJob.Shape(SimOwner.STATEFUL_SET, 3, 1, 2, 30, false, false), 6);
        job.workload.onScheduled.add(pod -> pod.startsAt += 60);
        inject(fault, 0);

        await(() -> job.job.referee.latestEpoch() > 1 && job.runningCommands() == 2, 60);
        expectRecoveryWithin(120);
    }

    @Test
    void newLeaderReplacesAPodWhoseAgentItHasNeverHeard() {
        start();
        inject(LastingFault.POD_FROZEN, 0);
        leader().lose(300);

        expectRecoveryWithin(150);
    }

    @Test
    void spentBudgetDelaysAReplacementUntilItsWindowHasPassed() {
        start();
        job.group.editRemediation("'maxActions':1,'windowSeconds':300");
        // A pod that misses a new roster gets the whole fence time.
        world.run(5);
        inject(LastingFault.POD_FROZEN, 0);
        expectRecoveryWithin(60);
        inject(LastingFault.POD_FROZEN, 1);

        expectAfter(240, "evicted m0");
        expectRecoveryWithin(120);
    }

    @Test
    void groupIsStalledAfterTwoReplacementsOfOneRankAndRecoversAfterTheBackOff() {
        startWithARankThatIsAlwaysLost();

        await(() -> actions("evicted").size() == 2, 150);
        await(this::isStalled, 90);
        assertThat(actions("evicted")).as(world::timeline).hasSize(2);
        job.workload.onScheduled.clear();
        expectRecoveryWithin(HOUR);
        await(() -> !isStalled(), 15);
    }

    @Test
    void backOffGrowsToAnHourAndOutlastsAChangeOfLeader() {
        startWithARankThatIsAlwaysLost();
        // The gaps are minutes long, so a tick per second will do.
        world.operators.busy = true;
        List<Double> gaps = new ArrayList<>();
        while (gaps.size() < 10) {
            double from = world.now();
            await(() -> actions("evicted").size() > gaps.size(), HOUR + 120);
            gaps.add(world.now() - from);
            if (gaps.size() == 9) {
                world.after(100, () -> leader().crash());
            }
        }

        assertThat(gaps.subList(1, 5)).as(world::timeline).isSorted();
        assertThat(gaps.getLast()).as(world::timeline).isGreaterThan(HOUR - 1);
    }

    private void startWithARankThatIsAlwaysLost() {
        start(UnattendedJob.Shape.of(SimOwner.STATEFUL_SET, 3), 6);
        job.workload.onScheduled.add(pod -> world.split(List.of(pod)));
        inject(LastingFault.POD_CUT_OFF, 0);
    }
}
