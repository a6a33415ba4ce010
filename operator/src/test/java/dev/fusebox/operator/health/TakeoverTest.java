package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.incident.TimeLost;
import dev.fusebox.operator.health.job.recovery.Attempts;
import dev.fusebox.operator.health.model.Case;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.Fate;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.GroupReport;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import dev.fusebox.proto.v1.VerdictKind;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a new leader tells the members of an epoch that an earlier one formed. */
class TakeoverTest {
    @Test
    void newLeaderDoesNotRequireTlsOfAnExistingMemberUntilItAttaches() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(3);
        cluster.pods.replaceAll((uid, pod) ->
                TestingPod.like(pod).certifiable(true).running(true).fact());
        cluster.attach(0, groupReport(7, 4, FuseState.INTACT));
        cluster.attach(1, groupReport(7, 4, FuseState.INTACT));
        cluster.run(100);
        cluster.run(15_000);
        assertThat(cluster.rosters(0).getLast().getMembersList())
                .extracting(RosterMember::getTls)
                .containsExactly(true, true, false);

        PodFact old = cluster.pods.values().iterator().next();
        cluster.pods.put(uid(3), TestingPod.like(old, uid(3)).fact());
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembersList())
                .as("a pod that is new must have a certificate")
                .extracting(RosterMember::getTls)
                .containsExactly(true, true, false, true);

        cluster.attach(2, groupReport(7, 4, FuseState.INTACT));
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembersList()).allMatch(RosterMember::getTls);
    }

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void newLeaderKeepsTheDetectionSettingsThatMostAgentsReport(int reporters, boolean kept) {
        Detection earlier = VirtualCluster.SPEC.detection().toBuilder()
                .setPhiThresholdMilli(12_345)
                .build();
        GroupReport plain = VirtualCluster.groupReport(1, 1, FuseState.INTACT);
        VirtualCluster cluster = new VirtualCluster(new EpochState(1, Fuse.INTACT)).pods(3);
        for (int i = 0; i < 3; i++) {
            cluster.attach(
                    i, i < reporters ? plain.toBuilder().setDetection(earlier).build() : plain);
        }
        cluster.run(100);

        assertThat(cluster.rosters(0).getLast().getDetection())
                .isEqualTo(kept ? earlier : VirtualCluster.SPEC.detection());
    }

    @Test
    void newLeaderKeepsTheDetectionSettingsOfTheOnlyAgentThatIsOnTime() {
        Detection earlier = VirtualCluster.SPEC.detection().toBuilder()
                .setPhiThresholdMilli(12_345)
                .build();
        VirtualCluster cluster = runningPods(Fuse.INTACT);
        cluster.attach(
                0,
                groupReport(7, 4, FuseState.INTACT).toBuilder()
                        .setDetection(earlier)
                        .build());
        waitForAgents(cluster);

        assertThat(cluster.rosters(0).getLast().getDetection()).isEqualTo(earlier);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void formingEpochThatSomePodsLackIsGatheredAgainWithAllAsFirstMembers(int holders) {
        VirtualCluster cluster = runningPods(Fuse.FORMING);
        for (int i = 0; i < 3; i++) {
            cluster.attach(i, i < holders ? groupReport(7, 1, FuseState.FORMING) : groupReport(6, 1, FuseState.BURNT));
        }
        waitForAgents(cluster);

        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(8, Fuse.FORMING));
        assertThat(cluster.rosters(2)).singleElement().satisfies(roster -> {
            assertThat(roster.getGroupEpoch().getEpoch()).isEqualTo(8);
            assertThat(joinedRevisions(roster)).containsExactly(1L, 1L, 1L);
        });
    }

    @Test
    void formingEpochThatAllPodsHoldGoesOnWithAllAsFirstMembers() {
        VirtualCluster cluster = runningPods(Fuse.FORMING);
        for (int i = 0; i < 3; i++) {
            cluster.attach(i, groupReport(7, 1, FuseState.FORMING));
        }

        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(7, Fuse.FORMING));
        assertThat(joinedRevisions(cluster.rosters(0).getLast())).containsExactly(1L, 1L, 1L);
    }

    @Test
    void epochStoredAsFormingGoesOnIfAnAgentThatIsMinutesLateReportsItIntact() {
        VirtualCluster cluster = runningPods(Fuse.FORMING);
        assertThat(cluster.run(300_000).life()).isEqualTo(new EpochState(7, Fuse.FORMING));

        cluster.attach(0, groupReport(7, 1, FuseState.INTACT));
        waitForAgents(cluster);

        assertThat(cluster.state().life()).isEqualTo(new EpochState(7, Fuse.INTACT));
        assertThat(cluster.state().roster()).hasSize(3);
    }

    @Test
    void intactEpochWhosePodsWereAllReplacedIsFollowedByANewEpoch() {
        VirtualCluster cluster = runningPods(Fuse.INTACT).attachAll();
        waitForAgents(cluster);

        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(8, Fuse.FORMING));
        assertThat(joinedRevisions(cluster.rosters(0).getFirst())).containsExactly(1L, 1L, 1L);
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1"})
    void newPodsJoinAnIntactEpochBeforeAnyMemberHasAttachedOnlyIfTheyAreMostPods(int newPods, int rosters) {
        VirtualCluster cluster = runningPods(Fuse.INTACT);
        for (int i = 0; i < newPods; i++) {
            cluster.attach(i);
        }
        waitForAgents(cluster);

        assertThat(cluster.rosters(0)).hasSize(rosters);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(7, Fuse.INTACT));
    }

    /** The new leader's own revision is 6 when the agent arrives. */
    @ParameterizedTest
    @CsvSource({"4, 7", "6, 7", "13, 14"})
    void lateAgentGetsAHigherRevisionThanItHoldsAndStaysAFirstMember(long held, long expected) {
        VirtualCluster cluster = runningPods(Fuse.INTACT);
        cluster.attach(0, groupReport(7, 4, FuseState.INTACT));
        waitForAgents(cluster);
        cluster.run(600_000);

        cluster.attach(1, groupReport(7, held, FuseState.INTACT));
        cluster.attach(2);
        cluster.run(100);
        cluster.run(100);

        assertThat(cluster.rosters(1)).extracting(Roster::getRevision).containsExactly(expected);
        assertThat(cluster.rosters(0).getLast()).isEqualTo(cluster.rosters(1).getLast());
        assertThat(joinedRevisions(cluster.rosters(1).getLast())).containsExactly(1L, 1L, 6L);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "5, 6", "9223372036854775807, 1"})
    void returningAgentRaisesTheRevisionOnlyByAPlausibleRosterOfAnotherLeader(long held, long expected) {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.attach(0, groupReport(1, held, FuseState.INTACT));
        cluster.run(100);

        assertThat(cluster.rosters(0)).extracting(Roster::getRevision).containsExactly(1L, expected);
    }

    @Test
    void specChangeWhileAllAgentsReconnectRaisesTheRevision() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        for (int i = 0; i < 3; i++) {
            cluster.attach(i, groupReport(1, 1, FuseState.INTACT));
        }
        cluster.controller.spec(new TestingSpec().fate(Fate.NONE).spec());
        cluster.run(100);

        assertThat(cluster.rosters(0).getLast().getRevision()).isEqualTo(2);
    }

    @Test
    void groupThatBurnsOnLeaveHearsOfAPodDeletedBetweenTwoLeadersBeforeTheRosterDropsIt() {
        VirtualCluster cluster = runningPods(Fuse.INTACT);
        cluster.controller.spec(new TestingSpec().burnOnLeave().spec());
        cluster.pod(2, true, true);
        cluster.attach(0, groupReport(7, 4, FuseState.INTACT));
        cluster.attach(1, groupReport(7, 4, FuseState.INTACT));
        waitForAgents(cluster);

        ReportedFact leave = ReportedFact.newBuilder()
                .setGroupEpoch(groupReport(7, 4, FuseState.INTACT).getGroupEpoch())
                .setMember(uid(2))
                .setKind(ReportedFact.Kind.POD_LEFT)
                .setDetail("pod is ending")
                .build();
        for (String member : List.of(uid(0), uid(1))) {
            assertThat(cluster.pushes)
                    .filteredOn(
                            push -> push.uid().equals(member) && !push.message().hasReadiness())
                    .satisfiesExactly(
                            first -> assertThat(first.message().getFact()).isEqualTo(leave),
                            second -> assertThat(second.message().getRoster().getMembersList())
                                    .hasSize(2));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 2", "false, 3"})
    void podWhoseApplicationFailedInAnEarlierEpochJoinsOnlyWhenItsLateAgentReportsItWell(
            boolean stillFails, int members) {
        VirtualCluster cluster = takenOverWithoutTheAgentOfAFailedApplication(6);
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(1));

        cluster.attach(2, groupReport(6, 1, FuseState.BURNT));
        if (stillFails) {
            cluster.applicationFailed(2);
        }
        assertThat(cluster.run(100).roster()).hasSize(members);
    }

    @Test
    void memberWhoseApplicationFailedWithoutABurnStaysInTheRosterWhileItsAgentIsLate() {
        assertThat(takenOverWithoutTheAgentOfAFailedApplication(7).state().roster())
                .contains(uid(2));
    }

    private static VirtualCluster takenOverWithoutTheAgentOfAFailedApplication(long failedInEpoch) {
        String verdict = Case.word(VerdictKind.APPLICATION_FAILED);
        Case failed = new Case(
                uid(2), "cart-2", "node2", verdict, 0, 0, 0, failedInEpoch, 0, Instant.EPOCH, false, List.of());
        RestoredStatus stored = new RestoredStatus(
                new EpochState(7, Fuse.INTACT),
                List.of(),
                List.of(failed),
                TimeLost.NONE,
                false,
                Optional.empty(),
                Attempts.EMPTY);
        VirtualCluster cluster = runningPods(Fuse.INTACT);
        cluster.controller = new GroupController(VirtualCluster.SPEC, stored, cluster.agentStates, cluster.nowNanos);
        cluster.attach(0, groupReport(7, 4, FuseState.INTACT));
        cluster.attach(1, groupReport(7, 4, FuseState.INTACT));
        waitForAgents(cluster);
        return cluster;
    }

    private static VirtualCluster runningPods(Fuse stored) {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, stored)).pods(3);
        cluster.pods.replaceAll((uid, pod) -> TestingPod.like(pod).running(true).fact());
        return cluster;
    }

    private static void waitForAgents(VirtualCluster cluster) {
        cluster.run(100);
        cluster.run(15_000);
    }

    private static List<Long> joinedRevisions(Roster roster) {
        return roster.getMembersList().stream()
                .map(RosterMember::getJoinedRevision)
                .toList();
    }

    @Test
    void newLeaderDoesNotWaitForAMemberThatWasLostWithTheOldLeader() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(4);
        for (int survivor : new int[] {0, 2, 3}) {
            assertThat(cluster.run(1_000).epoch())
                    .as("before %d attaches", survivor)
                    .isEqualTo(7);
            cluster.attach(survivor, groupReport(7, 4, FuseState.BURNT));
            cluster.accuse(survivor, 1, 7);
        }
        assertThat(cluster.run(100).roster()).containsExactly(uid(0), uid(2), uid(3));
        assertThat(cluster.state().epoch()).isEqualTo(8);
    }

    @Test
    void reportedEpochNearTheLargestStorableNumberIsNotAdopted() {
        VirtualCluster group = VirtualCluster.intact(3);
        group.attach(0, VirtualCluster.groupReport((1L << 53) - 1, 1, FuseState.BURNT));
        assertThat(group.run(100).epoch()).isEqualTo(1);
    }
}
