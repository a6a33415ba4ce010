package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static dev.fusebox.proto.v1.SupervisorReport.State.RUNNING;
import static dev.fusebox.proto.v1.SupervisorReport.State.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.CommandFact;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.Roster;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The size and the timeouts of a group of three whose spec has only the API server's defaults. */
class JobDefaultsTest extends SupervisedGroupFixture {
    private static final Detection STORED = Detection.newBuilder()
            .setHeartbeatIntervalMilliseconds(200)
            .setSuspicionTimeoutMilliseconds(250)
            .setUnresponsiveTimeoutMilliseconds(2_000)
            .build();
    private static final Detection PATIENT = STORED.toBuilder()
            .setSuspicionTimeoutMilliseconds(10_000)
            .setUnresponsiveTimeoutMilliseconds(60_000)
            .setRefusedTimeoutMilliseconds(0)
            .build();

    private void create(int pods, CommandFact command) {
        cluster.pods(pods).controller.spec(new TestingSpec().detection(STORED).spec());
        Owner job = new Owner("example.com/v1", "Job", "cart", "uid-of-job");
        IntStream.range(0, pods)
                .forEach(number -> change(number, pod -> pod.command(command).owner(job)));
    }

    private void start() {
        create(3, RUNS);
        IntStream.range(0, 3).forEach(this::attach);
        supervisors(WAITING, 0, 1, 2);
        assertThat(epochAfter(200)).isEqualTo(1);
        agents(FuseState.INTACT, 0, 1, 2);
        supervisors(RUNNING, 0, 1, 2);
        cluster.run(60_000);
    }

    /** This leader finds epoch 1 intact, which release 0.6.0 has begun with the stored timeouts. */
    private void upgrade() {
        cluster = new VirtualCluster(new EpochState(1, Fuse.INTACT));
        create(3, RUNS);
    }

    private void attachInEpoch1(int... numbers) {
        GroupReport known = groupReport(1, 1, FuseState.INTACT).toBuilder()
                .setDetection(STORED)
                .build();
        IntStream.of(numbers).forEach(number -> attach(number, known));
        supervisors(RUNNING, numbers);
    }

    private Detection sentDetection() {
        return cluster.rosters(0).getLast().getDetection().toBuilder()
                .clearHangLifelessTrial()
                .build();
    }

    @Test
    void jobGetsPatientTimeouts() {
        start();

        assertThat(sentDetection()).isEqualTo(PATIENT);
    }

    @Test
    void groupWithoutFuseboxRunKeepsTheQuickTimeoutsAndFormsWithTwo() {
        create(3, CommandFact.PLAIN);

        assertThat(cluster.formed().state().minMembers()).isEqualTo(2);
        assertThat(sentDetection()).isEqualTo(STORED);
    }

    @Test
    void fuseboxRunThatOnlyItsAgentShowsCountsToo() {
        create(3, CommandFact.PLAIN);
        IntStream.range(0, 3).forEach(this::attach);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(200)).isEqualTo(1);
        assertThat(cluster.state().minMembers()).isEqualTo(3);
        assertThat(sentDetection()).isEqualTo(PATIENT);
    }

    @Test
    void firstEpochWaitsForAPodThatTheWorkloadHasNotCreated() {
        cluster.controller.statedSize(OptionalInt.of(3));
        create(2, RUNS);
        IntStream.range(0, 2).forEach(this::attach);
        supervisors(WAITING, 0, 1);

        assertThat(epochAfter(60_000)).isZero();
        assertThat(cluster.state().waitingFor()).contains("1 of 3 members");
    }

    @Test
    void jobWaitsForALostPodUntilItsOwnerScalesItDown() {
        start();
        losePod1();
        cluster.pods.remove(uid(1));
        assertThat(epochAfter(120_000)).isEqualTo(1);

        cluster.controller.statedSize(OptionalInt.of(2));

        assertThat(epochAfter(200)).isEqualTo(2);
    }

    @Test
    void elasticJobGoesOnWithTwoPods() {
        start();
        cluster.controller.spec(
                new TestingSpec().detection(STORED).minMembers(2).spec());
        losePod1();
        cluster.pods.remove(uid(1));

        assertThat(epochAfter(120_000)).isEqualTo(2);
        assertThat(cluster.controller.memberCount()).isEqualTo(2);
    }

    @Test
    void supervisorsAreToldToExitInsteadOfRestartingWithoutAPodThatHasSucceeded() {
        start();
        change(1, pod -> pod.finished(true));
        cluster.run(100);
        agents(FuseState.BURNT, 0, 2);
        supervisors(WAITING, 0, 2);

        assertThat(epochAfter(120_000)).isEqualTo(1);
        assertThat(lastStatus(0).getCannotBegin()).isTrue();
    }

    @Test
    void succeededPodCountsOnlyForItsOwnRun() {
        create(3, RUNS);
        change(1, pod -> pod.finished(true));
        assertThat(cluster.run(100).minMembers()).isEqualTo(3);

        change(1, pod -> pod.owner(new Owner("example.com/v1", "Job", "cart", "uid-of-an-earlier-job")));

        assertThat(cluster.run(100).minMembers()).isEqualTo(2);
    }

    @Test
    void sizeIsForgottenWithTheLastPodOfTheJob() {
        start();
        cluster.pods.clear();
        cluster.run(100);

        create(2, RUNS);

        assertThat(cluster.run(100).minMembers()).isEqualTo(2);
    }

    @Test
    void upgradeLeavesARunningEpochItsTimeoutsAndTheNextGetsPatientOnes() {
        upgrade();
        attachInEpoch1(0, 1, 2);
        assertThat(epochAfter(60_000, 0, 1, 2)).isEqualTo(1);
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.INTACT);
        assertThat(cluster.rosters(0)).extracting(Roster::getDetection).containsOnly(STORED);

        agents(FuseState.BURNT, 0, 1, 2);
        supervisors(WAITING, 0, 1, 2);

        assertThat(epochAfter(1_000)).isEqualTo(2);
        assertThat(sentDetection()).isEqualTo(PATIENT);
    }

    /** The supervisors have reported a fence time of 7 s, and their grace is 5 s. */
    @Test
    void fenceCoversPatientTimeoutsThatAreSentDuringAnEpochWhoseOwnAreUnknown() {
        upgrade();
        IntStream.range(0, 3).forEach(number -> attach(number, groupReport(1, 1, FuseState.INTACT)));
        supervisors(RUNNING, 0, 1, 2);
        epochAfter(1_000, 0, 1, 2);
        assertThat(sentDetection()).isEqualTo(PATIENT);

        losePod1();

        assertThat(cluster.controller.fence().mayRunUntilNanos(uid(1)) - cluster.nowNanos)
                .isBetween(64_000_000_000L, 65_000_000_000L);
    }
}
