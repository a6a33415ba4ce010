package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.fusebox.operator.facts.ConditionStatus;
import dev.fusebox.operator.facts.Owner;
import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.facts.TestingSpec;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.operator.health.model.RemediationView;
import dev.fusebox.operator.health.suspicion.MissingMember;
import dev.fusebox.proto.v1.Detection;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A forming group waits for its members, names them, and does not burn. */
class FormingTest {
    private static final int FIVE_MINUTES = 300_000;
    private static final String NEVER_CONNECTED =
            " (its agent runs, but has not yet connected to the operator on TCP 7443)";

    private static VirtualCluster cluster(int pods, int minMembers) {
        VirtualCluster cluster = new VirtualCluster().pods(pods);
        cluster.controller.spec(new TestingSpec()
                .minMembers(minMembers)
                .detection(Detection.newBuilder().setStartupGraceSeconds(30).build())
                .spec());
        return cluster;
    }

    /** Epoch 1 is on its way to all of them. */
    private static VirtualCluster forming(int pods, int minMembers) {
        VirtualCluster cluster = cluster(pods, minMembers).attachAll();
        cluster.run(100);
        cluster.run(100);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(1, Fuse.FORMING));
        return cluster;
    }

    private static void report(VirtualCluster cluster, FuseState fuse, int... members) {
        for (int member : members) {
            cluster.report(member, 1, fuse);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 6})
    void groupFormsWithoutABurnWhenItsAgentsStartOverFiveMinutes(int minMembers) {
        VirtualCluster cluster = cluster(6, minMembers);
        for (int member = 0; member < 6; member++) {
            cluster.run(FIVE_MINUTES / 6);
            cluster.attach(member);
            cluster.run(100);
            cluster.run(2_100);
            for (int there = 0; there <= member && cluster.state().epoch() > 0; there++) {
                report(cluster, FuseState.INTACT, there);
            }
        }

        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(1, Fuse.INTACT));
        assertThat(cluster.state().roster()).hasSize(6);
        assertThat(cluster.state().incidents()).isEmpty();
        assertThat(cluster.pushes).noneMatch(push -> push.message().hasFact());
    }

    @Test
    void formingGroupNamesThePodsWhoseAgentsHaveNotAttached() {
        VirtualCluster cluster = cluster(6, 6);
        for (int member = 0; member < 4; member++) {
            cluster.attach(member);
        }

        assertThat(cluster.run(100).waitingFor()).isEqualTo("2 of 6 members: cart-4, cart-5" + NEVER_CONNECTED);
    }

    @Test
    void formingGroupCountsThePodsThatDoNotExistYet() {
        assertThat(cluster(2, 4).attachAll().run(100).waitingFor())
                .isEqualTo(
                        "2 of 4 members: 2 more pods (not created yet; if that lasts, compare minMembers with the workload's size, or look for FailedCreate events)");
        assertThat(cluster(2, 3).run(100).waitingFor())
                .isEqualTo(
                        "3 of 3 members: cart-0, cart-1" + NEVER_CONNECTED
                                + " and 1 more pod (not created yet; if that lasts, compare minMembers with the workload's size, or look for FailedCreate events)");
    }

    @Test
    void groupWithoutPodsPointsAtItsSelector() {
        assertThat(cluster(0, 2).run(100).waitingFor())
                .startsWith("2 of 2 members: 2 more pods (no pod matches the selector;");
    }

    @Test
    void formingGroupNamesAMemberThatHasNotAcknowledgedItsRosterInTwoSeconds() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1);

        assertThat(cluster.run(100).waitingFor()).isEqualTo("members to acknowledge epoch 1");
        assertThat(cluster.run(2_000).waitingFor())
                .isEqualTo("1 of 3 members: cart-2 (its agent has not acknowledged the epoch)");
        report(cluster, FuseState.INTACT, 0, 1, 2);
        assertThat(cluster.run(100).waitingFor()).isEmpty();
    }

    @Test
    void formingGroupNamesThePodAndPortThatPeersCannotConnectTo() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1, 2);
        cluster.misses(0, 1, true);
        cluster.misses(1, 0, false);
        cluster.run(30_000);

        assertThat(cluster.state().missing()).containsExactly(new MissingMember(uid(1), true));
        assertThat(cluster.state().waitingFor())
                .isEqualTo("1 of 3 members: cart-1 (its agent has the epoch, but its peers cannot connect to it)"
                        + ": no connection to cart-1, TCP 7946");
    }

    /** Under podManagementPolicy OrderedReady the second pod comes when the first is Ready, and that may wait for the group. */
    @Test
    void groupStallsAfterFiveMinutesWhenAnUnreadyStatefulSetPodBlocksTheOthers() {
        VirtualCluster cluster = cluster(1, 6).attachAll();
        cluster.pods.computeIfPresent(
                uid(0),
                (uid, pod) -> TestingPod.like(pod)
                        .owner(new Owner("apps/v1", "StatefulSet", "cart", "uid-of-set"))
                        .running(true)
                        .ready(ConditionStatus.FALSE)
                        .fact());
        cluster.run(100);
        cluster.run(FIVE_MINUTES - 1);
        assertThat(cluster.state().remediation().stall()).isEmpty();
        cluster.run(1);

        assertThat(cluster.state().remediation().stall()).get().satisfies(stall -> {
            assertThat(stall.kind()).isEqualTo(RemediationView.Stall.Kind.MEMBERS_CANNOT_START);
            assertThat(stall.message()).contains("cart-0", "podManagementPolicy", "Parallel");
        });
        cluster.pods.computeIfPresent(
                uid(0),
                (uid, pod) -> TestingPod.like(pod).ready(ConditionStatus.TRUE).fact());
        assertThat(cluster.run(100).remediation().stall()).isEmpty();
    }

    @Test
    void groupThatWaitsLongForMembersEmitsOneEvent() {
        VirtualCluster cluster = cluster(3, 3);
        cluster.attach(0);
        cluster.attach(1);
        cluster.run(100);
        cluster.run(29_900);
        assertThat(cluster.controller.drainEvents()).isEmpty();
        cluster.run(100);
        cluster.run(FIVE_MINUTES);

        assertThat(cluster.controller.drainEvents())
                .containsExactly(new HealthEvent.Waits("1 of 3 members: cart-2" + NEVER_CONNECTED));
    }

    @Test
    void formingGroupStopsWaitingForADeletedPodWithoutBurning() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1);
        cluster.pods.remove(uid(2));
        cluster.run(100);

        assertThat(newestRoster(cluster).getMembersList())
                .extracting(RosterMember::getId)
                .containsExactly(uid(0), uid(1));
        report(cluster, FuseState.INTACT, 0, 1);
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.INTACT);
        assertThat(cluster.state().incidents()).isEmpty();
    }

    @Test
    void formingGroupStopsWaitingForAnAgentThatDetachedBeforeAcknowledging() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1);
        cluster.agentStates.detached(uid(2), cluster.nowNanos);
        cluster.run(9_900);
        assertThat(newestRoster(cluster).getRevision()).isEqualTo(1);
        cluster.run(200);
        cluster.run(200);

        assertThat(newestRoster(cluster).getRevision()).isEqualTo(2);
        assertThat(newestRoster(cluster).getMembersList())
                .extracting(RosterMember::getJoinedRevision)
                .containsExactly(1L, 1L, 2L);
        report(cluster, FuseState.INTACT, 0, 1);
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.INTACT);
    }

    @Test
    void formingGroupWaitsForADetachedAgentUntilItsPeersReportItMissing() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1, 2);
        cluster.agentStates.detached(uid(2), cluster.nowNanos);
        cluster.run(29_000);
        assertThat(newestRoster(cluster).getRevision()).isEqualTo(1);
        cluster.misses(0, 2, true);
        cluster.run(100);
        cluster.run(100);

        assertThat(newestRoster(cluster).getMembersList())
                .extracting(RosterMember::getJoinedRevision)
                .containsExactly(1L, 1L, 2L);
    }

    @Test
    void formingGroupKeepsWaitingForAMissingMemberWhoseAgentIsAttached() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1, 2);
        cluster.misses(0, 2, true);
        cluster.run(FIVE_MINUTES);
        cluster.run(100);

        assertThat(newestRoster(cluster).getRevision()).isEqualTo(1);
    }

    @Test
    void formingGroupKeepsWaitingForADetachedAgentNeededForMinMembers() {
        VirtualCluster cluster = forming(3, 3);
        report(cluster, FuseState.FORMING, 0, 1);
        cluster.agentStates.detached(uid(2), cluster.nowNanos);
        cluster.run(FIVE_MINUTES);

        assertThat(newestRoster(cluster).getRevision()).isEqualTo(1);
        assertThat(cluster.state().waitingFor())
                .isEqualTo("1 of 3 members: cart-2 (its agent was connected to the operator, but is not now)");
    }

    @Test
    void formingEpochIsGivenUpWhenADeletedPodLeavesFewerThanMinMembers() {
        VirtualCluster cluster = forming(3, 3);
        report(cluster, FuseState.FORMING, 0, 1);
        cluster.pushes.clear();
        cluster.pod(2, true, true);
        cluster.run(100);

        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(1, Fuse.NONE));
        assertThat(cluster.pushes).extracting(AgentPush::uid).containsOnly(uid(2));

        cluster.pod(3, true, false);
        cluster.attach(3);
        cluster.run(100);
        cluster.run(100);
        assertThat(newestRoster(cluster).getGroupEpoch().getEpoch()).isEqualTo(2);
        assertThat(newestRoster(cluster).getMembersList())
                .extracting(RosterMember::getId)
                .containsExactly(uid(0), uid(1), uid(3));
        assertThat(cluster.state().incidents()).isEmpty();
    }

    @Test
    void epochThatIsIntactAtAnAgentGoesOnWhenAPodFinishesBeforeTheOperatorKnows() {
        VirtualCluster cluster = forming(3, 3);
        report(cluster, FuseState.INTACT, 0, 1);
        cluster.pods.remove(uid(2));

        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(1, Fuse.INTACT));
    }

    /** A member of the first revision is gone for good, and a revision without it would have too few founders. */
    @Test
    void podThatJoinsAFormingGroupReplacesALostMemberInTheNextEpoch() {
        VirtualCluster cluster = forming(2, 2);
        report(cluster, FuseState.FORMING, 0);
        cluster.agentStates.detached(uid(1), cluster.nowNanos);
        cluster.run(FIVE_MINUTES);
        assertThat(newestRoster(cluster).getRevision()).isEqualTo(1);
        cluster.pod(2, true, false);
        cluster.attach(2);
        for (int i = 0; i < 5; i++) {
            cluster.run(1_000);
        }

        assertThat(newestRoster(cluster).getGroupEpoch().getEpoch()).isEqualTo(2);
        assertThat(newestRoster(cluster).getMembersList())
                .extracting(RosterMember::getId, RosterMember::getJoinedRevision)
                .containsExactly(tuple(uid(0), 1L), tuple(uid(2), 1L));
    }

    @Test
    void containerRestartWhileTheGroupFormsIsNotReportedAsAFailure() {
        VirtualCluster cluster = forming(3, 2);
        cluster.run(20_000);
        cluster.pods.computeIfPresent(
                uid(1),
                (uid, pod) -> TestingPod.like(pod).containers(restarted(pod, 1)).fact());
        cluster.run(100);
        report(cluster, FuseState.INTACT, 0, 1, 2);
        cluster.run(100);
        cluster.run(20_000);

        assertThat(cluster.pushes).noneMatch(push -> push.message().hasFact());
    }

    private static PodFact.Containers restarted(PodFact pod, int times) {
        return new PodFact.Containers(
                false, OptionalInt.empty(), pod.containers().restarts() + times, "", false);
    }

    private static Roster newestRoster(VirtualCluster cluster) {
        List<Roster> sent = cluster.rosters(0);
        return sent.get(sent.size() - 1);
    }

    @Test
    void formingGroupNamesAnAgentThatHasNoRoomForIt() {
        VirtualCluster cluster = forming(3, 2);
        report(cluster, FuseState.FORMING, 0, 1);
        cluster.agentStates.refusedGroups(uid(2), List.of(VirtualCluster.KEY));

        assertThat(cluster.run(3_000).waitingFor())
                .startsWith("1 of 3 members: cart-2 (its agent has no room for this group)")
                .contains("): no room for this group in the agent of ");
    }

    @Test
    void memberCountsAsMissingWhileItsAgentRefusesTheIntactGroup() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.agentStates.refusedGroups(uid(2), List.of(VirtualCluster.KEY));
        assertThat(cluster.run(100).missing()).containsExactly(new MissingMember(uid(2), false, true));
        assertThat(cluster.state().healthy()).isEqualTo(2);

        cluster.agentStates.refusedGroups(uid(2), List.of());
        assertThat(cluster.run(100).missing()).isEmpty();
    }
}
