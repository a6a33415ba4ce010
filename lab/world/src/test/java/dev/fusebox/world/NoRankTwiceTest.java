package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.Crash;
import dev.fusebox.world.cluster.Replica;
import dev.fusebox.world.cluster.SimNode;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.fault.AgentStopped;
import dev.fusebox.world.fault.LastingFault;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which silent pods an unattended job replaces, and how soon. The referees judge each story for ten more minutes. */
class NoRankTwiceTest extends UnattendedScenario {
    private void start(SimOwner owner, int pods, int minMembers, int graceSeconds) {
        start(new UnattendedJob.Shape(owner, pods, 1, minMembers, graceSeconds, false, false), 10);
        job.group.tolerationSeconds = 300;
    }

    private void finish(int... indexes) {
        IntStream.of(indexes).forEach(index -> job.job.finishCommand(pod(index)));
        world.run(10);
    }

    private void expectRecoveryWithin(double seconds, String story) {
        double since = world.now();
        expectRecoveryWithin(seconds);
        System.out.printf("%s: the job works again after %.1f s%n", story, world.now() - since);
    }

    @AfterEach
    void letAllTimersPass() {
        world.operators.busy = true;
        world.run(600);
    }

    @Test
    void lastRankThatIsCutOffIsReplacedBecauseTheFinishedRanksAreItsWitnesses() {
        start(SimOwner.JOB, 3, 3, 30);
        finish(1, 2);
        inject(LastingFault.NODE_CUT_OFF, 0);
        expectRecoveryWithin(90);
        assertThat(job.runningCommands()).isEqualTo(3);
    }

    @Test
    void finishedRankThatStallsAfterTheCutStillReportsTheLastRank() {
        start(SimOwner.JOB, 2, 2, 30);
        finish(1);
        inject(LastingFault.NODE_CUT_OFF, 0);
        world.run(4);
        new AgentStopped().inject(world, pod(1), 3);
        expectRecoveryWithin(90);
    }

    @Test
    void lastRankWithoutWitnessesRunsOnAndIsNotReplaced() {
        start(SimOwner.JOB, 3, 3, 30);
        job.job.endsAlone = true;
        finish(1, 2);
        inject(LastingFault.NODE_CUT_OFF, 0);
        expectAfter(900);
        expectForced();
        assertThat(job.runningCommands()).isEqualTo(1);
    }

    @Test
    void elasticJobDoesNotGoOnBesideALastRankThatAFinishedRankConfirms() {
        start(SimOwner.JOB, 5, 2, 30);
        finish(1, 2, 3, 4);
        world.isolate(List.of(node(0), node(1), node(2)));
        world.run(300);
        assertThat(job.job.referee.latestEpoch()).as(world::timeline).isEqualTo(1);
    }

    @Test
    void survivorOfADrainThatIsCutOffIsReplaced() {
        start(SimOwner.JOB, 2, 2, 30);
        pod(1).evict();
        world.run(5);
        inject(LastingFault.NODE_CUT_OFF, 0);
        expectRecoveryWithin(120);
    }

    @ParameterizedTest
    @ValueSource(strings = {SimNode.SHUTDOWN, "node.kubernetes.io/out-of-service"})
    void jobThatIsSilentAsAWholeIsReplacedOnlyOnceItsMachinesAreKnownToBeOff(String taint) {
        start(SimOwner.JOB, 2, 2, 30);
        inject(LastingFault.RACK_LOST, 0);
        expectAfter(900);
        expectForced();
        assertThat(isStalled()).isTrue();

        node(0).addTaint(taint);
        node(1).addTaint(taint);
        expectRecoveryWithin(40);
    }

    @Test
    void deletionOfItsNodesIsNoProofThatASilentJobHasEnded() {
        start(SimOwner.JOB, 2, 2, 30);
        inject(LastingFault.RACK_ISLAND, 0);
        node(0).delete();
        node(1).delete();
        expectAfter(300);
        expectForced();
    }

    @Test
    void podsWithWhichKubernetesReplacesASilentJobRun() {
        start(SimOwner.REPLICA_SET, 2, 2, 30);
        inject(LastingFault.RACK_LOST, 0);
        expectRecoveryWithin(450);
        expectForced();
    }

    @Test
    void crashJustAfterAChangeOfLeaderWaitsForNoFence() {
        start(SimOwner.JOB, 3, 3, 600);
        Replica old = leader();
        old.crash();
        await(() -> world.operators.leader().filter(next -> next != old).isPresent(), 30);
        job.crash(pod(0), Crash.EXIT);
        expectRecoveryWithin(15, "a crash just after a change of leader");
    }

    @ParameterizedTest
    @EnumSource(
            value = LastingFault.class,
            names = {"RACK_LOST", "RACK_ISLAND"})
    void lossOfTwoOfThreeNodesDoesNotCostTheGrace(LastingFault fault) {
        start(SimOwner.JOB, 3, 3, 600);
        job.job.unkillable.addAll(List.of(pod(0), pod(1)));
        inject(fault, 0);
        expectRecoveryWithin(80, "two of three nodes, " + fault);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.01, 0.5})
    void nodeThatIsLostInTheFirstSecondOfACommandDoesNotCostTheGrace(double seconds) {
        start(SimOwner.JOB, 3, 3, 600);
        job.requestBurn(pod(1));
        for (int step = 0; step < 100_000 && job.job.referee.latestEpoch() < 2; step++) {
            world.run(0.0001);
        }
        world.run(seconds);
        job.job.unkillable.add(pod(0));
        inject(LastingFault.NODE_CUT_OFF, 0);
        expectRecoveryWithin(80, "a node lost after " + seconds + " s");
    }

    @ParameterizedTest
    @CsvSource({"0, false", "1, false", "2, false", "1, true", "2, true"})
    void jobRunsForFiveMinutesWithoutOperatorAndApiServer(int finished, boolean finishedPodsEnd) {
        start(SimOwner.JOB, 3, 3, 30);
        job.job.endsAlone = finishedPodsEnd;
        List<SimPod> pods = job.group.pods();
        world.api.setUp(false);
        pods.forEach(pod -> pod.operatorBlocked = true);
        finish(IntStream.range(0, finished).toArray());
        world.run(300);
        world.api.setUp(true);
        pods.forEach(pod -> pod.operatorBlocked = false);
        expectAfter(120);
        assertThat(job.runningCommands()).as(world::timeline).isEqualTo(3 - finished);
        assertThat(world.referee.planned.failures()).isEmpty();
    }
}
