package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimJob;
import dev.fusebox.world.cluster.SimOwner;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.UnattendedJob;
import dev.fusebox.world.cluster.UnattendedJob.Shape;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.AgentKilled;
import dev.fusebox.world.fault.AgentStopped;
import dev.fusebox.world.fault.NodeCutOff;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The hard lease, in jobs whose grace is 120 s and whose lost commands ignore SIGTERM. Each test fails at an overlap,
 * and leaves its supervisors' traces for the replay in Go.
 */
class ShortFenceTest {
    static final Path TRACES = Path.of("target/traces-of-hard-leases");

    private final World world = new World(1, 10, UnattendedJob.GRANTS);
    private final List<UnattendedJob> jobs = new ArrayList<>();

    private UnattendedJob add(SimOwner owner, int pods, int podsPerNode, int minMembers) {
        jobs.add(new UnattendedJob(world, new Shape(owner, pods, podsPerNode, minMembers, 120, false, false)));
        job().saveSeconds = OptionalDouble.of(0.01);
        return jobs.getFirst();
    }

    private List<SimPod> warmUp() {
        world.warmUp();
        assertThat(jobs.getFirst().works()).as(world::timeline).isTrue();
        return jobs.getFirst().group.pods();
    }

    private List<SimPod> start(int pods) {
        add(SimOwner.JOB_SET, pods, 1, pods);
        return warmUp();
    }

    private SimJob job() {
        return jobs.getFirst().job;
    }

    private void isolate(List<SimPod> pods) {
        job().unkillable.addAll(pods);
        world.isolate(pods.stream().map(pod -> pod.node).distinct().toList());
    }

    private void expectNextEpochBetween(double least, double most) {
        long epoch = job().referee.latestEpoch();
        double since = world.now();
        world.runUntil(() -> job().referee.latestEpoch() > epoch, most + 60);
        assertThat(world.now() - since).as(world::timeline).isBetween(least, most);
    }

    private void expectNoKillFor(double seconds) {
        world.run(seconds);
        assertThat(world.timeline()).doesNotContain("gets SIGKILL");
    }

    @AfterEach
    void noRankHasRunTwice(TestInfo test) throws IOException {
        try (world) {
            String name = test.getTestMethod().orElseThrow().getName()
                    + test.getDisplayName().hashCode();
            Files.writeString(Files.createDirectories(TRACES).resolve(name + ".trace"), job().traces());
            assertThat(job().referee.violations()).as(world::timeline).isEmpty();
            assertThat(job().referee.metKnownLimit()).as(world::timeline).isFalse();
        }
    }

    @ParameterizedTest
    @CsvSource({"6, 1, 2", "4, 1, 2", "6, 3, 3"})
    void epochWithoutAnIslandOfUpToHalfOfThePodsBeginsAfterTheHardLease(int pods, int podsPerNode, int lost) {
        add(SimOwner.JOB, pods, podsPerNode, pods - lost);
        isolate(warmUp().stream()
                .sorted(Comparator.comparing(pod -> pod.node.name))
                .limit(lost)
                .toList());

        expectNextEpochBetween(28, 42);
    }

    @Test
    void epochWithoutAnIslandThatCanConfirmItselfWaitsForTwoHardLeases() {
        add(SimOwner.JOB, 6, 1, 2);
        isolate(warmUp().subList(0, 4));

        expectNextEpochBetween(61, 80);
    }

    @ParameterizedTest
    @CsvSource({"PhiAccrual, 3000, 30", "PhiAccrual, 10000, 50", "HeartbeatPath, 10000, 50", "GossipCounter, 4000, 30"})
    void islandWithSlowHeartbeatsEndsItsCommandsBeforeTheNextEpoch(String detector, int interval, int leaseSeconds) {
        add(SimOwner.JOB, 6, 1, 2)
                .group
                .edit("'detection':{'detector':'%s','heartbeatIntervalMilliseconds':%d}".formatted(detector, interval));
        warmUp();
        world.run(120);
        isolate(jobs.getFirst().group.pods().subList(0, 4));

        expectNextEpochBetween(2 * leaseSeconds + 1, 4 * leaseSeconds);
    }

    @Test
    void bothHalvesOfASplitKeepTheirTimeToSaveWhileTheyHearTheOperator() {
        List<SimPod> pods = start(4);
        job().saveSeconds = OptionalDouble.of(90);
        world.split(pods.subList(0, 2));

        expectNoKillFor(110);
    }

    @ParameterizedTest
    @CsvSource({"4, false, 50", "4, true, 50", "2, false, 72"})
    void jobSetRunsAgainWithoutWaitingForTheGraceOfALostPod(int pods, boolean nodeDeleted, int bound) {
        SimPod lost = start(pods).getFirst();
        isolate(List.of(lost));
        if (nodeDeleted) {
            lost.node.delete();
        }

        expectNextEpochBetween(28, bound);
    }

    @Test
    void epochWithoutAFrozenPodCountsFromTheLastAnswersAndItsCommandIsKilledWhenItWakes() {
        add(SimOwner.JOB, 3, 1, 2).group.setEvictionsRefused(true);
        SimPod frozen = warmUp().getFirst();
        frozen.setFrozen(true);
        expectNextEpochBetween(28, 42);

        frozen.node.setCutOff(true);
        frozen.setFrozen(false);
        world.run(0.01);

        assertThat(world.timeline()).contains(frozen + " in epoch 1 gets SIGKILL");
    }

    @Test
    void kubeletsSigtermDoesNotLiftTheHardLeaseOfAPodThatIsCutOff() {
        add(SimOwner.JOB, 3, 1, 3);
        SimPod cut = warmUp().getFirst();
        job().unkillable.add(cut);
        cut.setPeersBlocked(true);
        cut.operatorBlocked = true;
        cut.evict();

        world.run(30);

        assertThat(world.timeline()).contains(cut + " in epoch 1 gets SIGKILL");
        expectNextEpochBetween(0, 120);
    }

    @Test
    void newLeaderHoldsTheReplacementOfAPodThatItHasNeverSeen() {
        SimPod lost = start(3).getFirst();
        isolate(List.of(lost));
        assertThat(world.runUntil(() -> !world.api.has(lost.path), 200))
                .as(world::timeline)
                .isTrue();
        world.operators.leader().orElseThrow().crash();

        expectNextEpochBetween(30, 200);
    }

    @Test
    void epochBeginsWithoutACommandThatSigkillCannotEndAlthoughItsAgentStillReports() {
        List<SimPod> pods = start(3);
        job().unkillable.add(pods.getFirst());
        job().failCommand(pods.getLast());

        expectNextEpochBetween(120, 300);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void evictedPodsSaveFor90SecondsThroughAChangeOfLeader(boolean jobDeleted) {
        List<SimPod> pods = start(3);
        job().saveSeconds = OptionalDouble.of(90);
        pods.getFirst().evict();
        if (jobDeleted) {
            pods.forEach(SimPod::evict);
            world.api.model.end(pods.getFirst().group.path);
        }
        world.run(20);
        world.operators.leader().orElseThrow().lose(600);

        expectNoKillFor(80);
        assertThat(world.timeline()).contains(pods.getFirst() + " in epoch 1 has ended");
    }

    @Test
    void leaderWithoutItsLeaseConfirmsNoContact() {
        List<SimPod> pods = start(3);
        job().saveSeconds = OptionalDouble.of(90);
        world.api.setUp(false);
        job().failCommand(pods.getFirst());
        expectNoKillFor(28);

        world.run(10);

        assertThat(world.timeline()).contains(pods.getLast() + " in epoch 1 gets SIGKILL");
    }

    @Test
    void pairWithoutOperatorKeepsRunningThroughShortFaultsOfAnAgentAndOfTheNetwork() {
        List<SimPod> pods = start(2);
        pods.forEach(pod -> pod.operatorBlocked = true);
        new AgentKilled().inject(world, pods.getFirst(), 20);
        world.run(100);
        new AgentStopped().inject(world, pods.getLast(), 20);
        world.run(100);
        new NodeCutOff().inject(world, pods.getFirst(), 8);

        expectNoKillFor(100);
        assertThat(jobs.getFirst().runningCommands()).as(world::timeline).isEqualTo(2);
    }

    @Test
    void lastCommandKeepsRunningWithoutOperatorAfterTheOtherPodsHaveSucceeded() {
        List<SimPod> pods = start(3);
        pods.forEach(pod -> pod.operatorBlocked = true);
        job().endsAlone = true;
        pods.subList(1, 3).forEach(job()::finishCommand);
        world.run(5);
        pods.subList(1, 3).forEach(pod -> pod.node.powerOff());

        expectNoKillFor(60);
        assertThat(jobs.getFirst().runningCommands()).as(world::timeline).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({"true, 28, 42", "false, 150, 160"})
    void changeOfReplaceAppliesToTheRunningEpoch(boolean replace, int least, int most) {
        SimGroup group = add(SimOwner.JOB, 3, 1, 2).group;
        group.editRemediation("'replace':" + !replace);
        List<SimPod> pods = warmUp();
        group.editRemediation("'replace':" + replace);
        expectNoKillFor(40);
        isolate(pods.subList(0, 1));

        expectNextEpochBetween(least, most);
    }

    @Test
    void hardLeaseIsAsLongAsALongerUnresponsiveTimeout() {
        add(SimOwner.JOB, 3, 1, 2).job.usePatientSettings();
        List<SimPod> pods = warmUp();
        new AgentStopped().inject(world, pods.getFirst(), 50);
        expectNoKillFor(70);
        isolate(pods.subList(0, 1));

        expectNextEpochBetween(58, 72);
    }
}
