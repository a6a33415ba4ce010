package dev.fusebox.operator.health;

import static dev.fusebox.operator.health.VirtualCluster.groupReport;
import static dev.fusebox.operator.health.VirtualCluster.uid;
import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.facts.PodFact;
import dev.fusebox.operator.facts.TestingPod;
import dev.fusebox.operator.health.model.AgentPush;
import dev.fusebox.operator.health.model.EpochState;
import dev.fusebox.operator.health.model.Fuse;
import dev.fusebox.operator.health.model.HealthEvent;
import dev.fusebox.proto.v1.FuseState;
import dev.fusebox.proto.v1.OperatorMessage;
import dev.fusebox.proto.v1.ReportedFact;
import dev.fusebox.proto.v1.Roster;
import dev.fusebox.proto.v1.RosterMember;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupControllerTest {
    @Test
    void groupStartsFormingOnceAllSelectedAgentsAreAttached() {
        VirtualCluster cluster = new VirtualCluster().pods(3);
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.NONE);
        cluster.attachAll();
        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(1, Fuse.FORMING));
        cluster.run(100);
        Roster roster = cluster.rosters(0).get(0);
        assertThat(roster.getMembersList()).extracting(RosterMember::getId).containsExactly(uid(0), uid(1), uid(2));
        assertThat(roster.getMembersList()).allMatch(m -> m.getJoinedRevision() == 1);
        assertThat(roster.getMembers(0).getAddress()).isEqualTo("198.19.0.0:7946");
    }

    @Test
    void rosterCarriesThePeerPortThatEachAgentReports() {
        VirtualCluster cluster = new VirtualCluster().pods(2);
        cluster.attach(0);
        cluster.attachAt(1, 17_946);
        cluster.run(100);
        cluster.run(100);
        assertThat(cluster.rosters(0).get(0).getMembersList())
                .extracting(RosterMember::getAddress)
                .containsExactly("198.19.0.0:7946", "198.19.0.1:17946");
        cluster.attachAt(1, 27_946);
        cluster.run(100);
        assertThat(cluster.rosters(0).get(1).getMembers(1).getAddress()).isEqualTo("198.19.0.1:27946");
    }

    @Test
    void rosterUsesAnAgentsReportedAddressUntilThePodsAddressChanges() {
        VirtualCluster cluster = new VirtualCluster().pods(2);
        cluster.attach(0);
        cluster.attachAt(1, "198.19.0.9", 7_946);
        cluster.run(100);
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembers(1).getAddress()).isEqualTo("198.19.0.9:7946");
        cluster.pods.replaceAll((uid, pod) ->
                uid.equals(uid(1)) ? pod.listening("198.19.0.77", PodFact.DEFAULT_PEER_PORT, false) : pod);
        cluster.run(100);
        assertThat(cluster.rosters(0).getLast().getMembers(1).getAddress()).isEqualTo("198.19.0.77:7946");
    }

    @Test
    void groupFormsWithoutAnUnattachedPodOnlyAfterTwoQuietSeconds() {
        VirtualCluster cluster = new VirtualCluster().pods(3);
        cluster.attach(0);
        cluster.attach(1);
        cluster.run(100);
        assertThat(cluster.run(1_900).fuse()).isEqualTo(Fuse.NONE);
        assertThat(cluster.run(200).fuse()).isEqualTo(Fuse.FORMING);
    }

    @Test
    void groupNeverFormsWithFewerThanMinMembers() {
        VirtualCluster cluster = new VirtualCluster().pods(3);
        cluster.attach(0);
        assertThat(cluster.run(60_000).fuse()).isEqualTo(Fuse.NONE);
        assertThat(cluster.state().waitingFor())
                .isEqualTo("2 of 3 members: cart-1, cart-2"
                        + " (its agent runs, but has not yet connected to the operator on TCP 7443)");
    }

    @Test
    void firstRosterIsNotSentUntilItsEpochIsWrittenToTheStatus() {
        VirtualCluster cluster = new VirtualCluster().pods(3).attachAll();
        cluster.apiServer = false;
        cluster.run(100);
        cluster.run(10_000);
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.FORMING);
        assertThat(cluster.pushes).allMatch(push -> push.message().hasReadiness());
        cluster.apiServer = true;
        cluster.run(100);
        cluster.run(100);
        assertThat(cluster.rosters(2)).hasSize(1);
    }

    @Test
    void groupBecomesIntactOnceEveryFoundingMemberReportsIntact() {
        VirtualCluster cluster = new VirtualCluster().pods(3).attachAll();
        cluster.run(100);
        cluster.report(0, 1, FuseState.INTACT);
        cluster.report(1, 1, FuseState.INTACT);
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.FORMING);
        cluster.report(2, 1, FuseState.INTACT);
        assertThat(cluster.run(100).fuse()).isEqualTo(Fuse.INTACT);
    }

    @Test
    void fuseStateIsConfirmedOnlyOnceItIsWrittenToTheApiServer() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        assertThat(cluster.controller.isConfirmed()).isTrue();
        cluster.apiServer = false;
        cluster.report(0, 1, FuseState.BURNT);
        cluster.run(10);
        assertThat(cluster.controller.isConfirmed()).isFalse();
        cluster.apiServer = true;
        cluster.run(10);
        assertThat(cluster.controller.isConfirmed()).isTrue();
    }

    @Test
    void stableIntactGroupCausesNoMessagesAndNoStateChange() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        GroupState before = cluster.state();
        cluster.pushes.clear();
        for (int i = 0; i < 100; i++) {
            cluster.run(200);
        }
        assertThat(cluster.pushes).isEmpty();
        assertThat(cluster.state()).isEqualTo(before);
    }

    @Test
    void oneBurnReportBurnsTheFuseAndTheNextEpochWaitsForTheStatusWrite() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.apiServer = false;
        cluster.report(0, 1, FuseState.BURNT);
        assertThat(cluster.run(10).life()).isEqualTo(new EpochState(1, Fuse.BURNT));
        assertThat(cluster.state().incidents()).hasSize(1);
        assertThat(cluster.state().incidents().get(0).cause()).isEqualTo("Unreachable cart-1");
        cluster.report(2, 1, FuseState.BURNT);
        cluster.run(10);
        assertThat(cluster.run(20_000).life()).isEqualTo(new EpochState(1, Fuse.BURNT));
        assertThat(cluster.state().incidents().get(0).notifiedMembers()).isEqualTo(2);
        cluster.apiServer = true;
        cluster.run(10);
        assertThat(cluster.run(10).life()).isEqualTo(new EpochState(2, Fuse.FORMING));
    }

    /** Another leader could begin with two, and not with one. */
    @Test
    void nextEpochFormsWithoutTheApiServerIfFewerThanMinMembersAreLeftOut() {
        VirtualCluster cluster = VirtualCluster.intact(4);
        cluster.apiServer = false;
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(2, 1, FuseState.BURNT);
        cluster.run(10);
        assertThat(cluster.run(20_000).life()).isEqualTo(new EpochState(1, Fuse.BURNT));
        cluster.report(3, 1, FuseState.BURNT);
        cluster.run(10);
        cluster.run(2_000);
        cluster.run(10);

        assertThat(cluster.state().life()).isEqualTo(new EpochState(2, Fuse.FORMING));
        assertThat(cluster.rosters(0).getLast().getMembersList())
                .extracting(RosterMember::getId)
                .containsExactly(uid(0), uid(2), uid(3));
    }

    @Test
    void nextEpochFormsWithoutTheApiServerIfAllMembersArePresent() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.apiServer = false;
        for (int i = 0; i < 3; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        cluster.run(10);
        assertThat(cluster.run(900).life()).isEqualTo(new EpochState(1, Fuse.BURNT));
        assertThat(cluster.run(100).life()).isEqualTo(new EpochState(2, Fuse.FORMING));
        for (int i = 0; i < 3; i++) {
            assertThat(cluster.rosters(i))
                    .last()
                    .satisfies(roster ->
                            assertThat(roster.getGroupEpoch().getEpoch()).isEqualTo(2));
            cluster.report(i, 2, FuseState.INTACT);
        }
        assertThat(cluster.run(10).life()).isEqualTo(new EpochState(2, Fuse.INTACT));

        // What it tells when it is back is older than this epoch.
        cluster.run(20_000);
        cluster.apiServer = true;
        cluster.run(15_000);
        cluster.pushes.clear();
        cluster.restarted(1, 1);
        cluster.run(100);
        assertThat(cluster.pushes).isEmpty();
        cluster.run(30_000);
        cluster.run(11_000);
        cluster.restarted(1, 2);
        cluster.run(100);
        assertThat(cluster.pushes).isNotEmpty().allMatch(push -> push.message().hasFact());
    }

    @Test
    void frozenMemberIsLeftOutOfTheNextEpochUntilItReportsTheBurn() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(2, 1, FuseState.BURNT);
        cluster.run(10);
        cluster.run(10);
        assertThat(cluster.run(1_500).fuse()).isEqualTo(Fuse.BURNT);
        cluster.run(1_000);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(2, Fuse.FORMING));
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(2));
        cluster.run(5_000);
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(2));
        cluster.report(1, 1, FuseState.BURNT);
        cluster.run(10);
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(1), uid(2));
        assertThat(cluster.state().epoch()).isEqualTo(2);
    }

    @Test
    void memberWhoseApplicationFailedIsLeftOutOfTheRoster() {
        VirtualCluster cluster = new VirtualCluster().pods(3).attachAll();
        cluster.applicationFailed(1);
        cluster.run(100);
        cluster.run(2_100);
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(2));
    }

    @Test
    void newPodJoinsTheCurrentEpochThroughAHigherRosterRevision() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pod(3, true, false);
        cluster.attach(3);
        cluster.run(100);
        Roster roster = cluster.rosters(0).get(1);
        assertThat(roster.getRevision()).isEqualTo(2);
        assertThat(roster.getGroupEpoch().getEpoch()).isEqualTo(1);
        assertThat(roster.getMembersList())
                .filteredOn(m -> m.getJoinedRevision() == 2)
                .extracting(RosterMember::getId)
                .containsExactly(uid(3));
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.INTACT);
    }

    @Test
    void podWithoutAnAgentIsNamedAndLeftOutOfTheRoster() {
        VirtualCluster cluster = new VirtualCluster().pods(2);
        cluster.pod(2, false, false);
        cluster.attachAll();
        cluster.run(100);
        cluster.run(2_100);
        assertThat(cluster.state().withoutAgent()).extracting(PodFact::name).containsExactly("cart-2");
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(1));
    }

    @Test
    void terminatingPodIsReportedAsLeftOnceAndRemovedFromTheRoster() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pushes.clear();
        cluster.pod(1, true, true);
        cluster.run(10);
        cluster.run(10);
        assertThat(facts(cluster)).hasSize(3).allMatch(f -> f.getKind() == ReportedFact.Kind.POD_LEFT);
        assertThat(cluster.rosters(0).get(0).getMembersList())
                .extracting(RosterMember::getId)
                .containsExactly(uid(0), uid(2));
        assertThat(cluster.state().fuse()).isEqualTo(Fuse.INTACT);
    }

    @Test
    void podThatEndedInFailureIsReportedAsFailedInsteadOfLeft() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pushes.clear();
        cluster.controller.drainEvents();
        cluster.pods.computeIfPresent(
                uid(1),
                (uid, pod) -> TestingPod.like(pod)
                        .failed("app OOMKilled, exit code 137")
                        .fact());
        cluster.run(10);
        assertThat(facts(cluster).stream().map(ReportedFact::getKind).distinct())
                .as("agents of the first release know only of the first")
                .containsExactly(ReportedFact.Kind.POD_GONE, ReportedFact.Kind.POD_FAILED);
        assertThat(cluster.controller.drainEvents())
                .containsExactly(new HealthEvent.Ended("cart-1", "app OOMKilled, exit code 137"));
    }

    @Test
    void podThatFinishedItsWorkIsReportedAsLeft() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pushes.clear();
        cluster.pods.computeIfPresent(
                uid(1), (uid, pod) -> TestingPod.like(pod).finished(true).fact());
        cluster.run(10);
        assertThat(facts(cluster)).isNotEmpty().allMatch(f -> f.getKind() == ReportedFact.Kind.POD_LEFT);
    }

    @Test
    void podThatVanishesWithoutTerminatingIsReportedAsGone() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pushes.clear();
        cluster.pods.remove(uid(1));
        cluster.run(10);
        assertThat(facts(cluster)).isNotEmpty().allMatch(f -> f.getKind() == ReportedFact.Kind.POD_GONE);
    }

    @Test
    void deletionOfAPodThatWasNeverAMemberIsNotReportedToAgents() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pod(3, false, false);
        cluster.run(10);
        cluster.pods.remove(uid(3));
        cluster.run(10);
        assertThat(facts(cluster)).isEmpty();
    }

    @Test
    void epochEndsWithoutABurnWhenAllMembersLeaveAndTheNextHasAHigherNumber() {
        VirtualCluster cluster = VirtualCluster.intact(2);
        cluster.pod(0, true, true);
        cluster.pod(1, true, true);
        assertThat(cluster.run(10).fuse()).isEqualTo(Fuse.NONE);
        cluster.pods.clear();
        cluster.run(10);
        cluster.pods(2).attachAll();
        cluster.run(10);
        assertThat(cluster.run(2_100).life()).isEqualTo(new EpochState(2, Fuse.FORMING));
        assertThat(cluster.state().incidents()).isEmpty();
    }

    @Test
    void burnDuringAnOperatorOutageIsRecordedWhenTheAgentsReconnect() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(3);
        for (int i = 0; i < 3; i++) {
            cluster.attach(i, groupReport(7, 4, FuseState.BURNT));
        }
        cluster.run(10);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(7, Fuse.BURNT));
        assertThat(cluster.state().incidents()).hasSize(1);
        cluster.run(2_100);
        assertThat(cluster.run(10).life()).isEqualTo(new EpochState(8, Fuse.FORMING));
    }

    /** Two epochs began while nothing could be written, and the leader of that time is gone. */
    @Test
    void newLeaderRecordsABurnThatThePreviousLeaderCouldNotWrite() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(1, Fuse.INTACT)).pods(3);
        for (int i = 0; i < 3; i++) {
            cluster.attach(
                    i,
                    groupReport(3, 1, FuseState.INTACT),
                    groupReport(1, 1, FuseState.BURNT),
                    groupReport(2, 1, FuseState.BURNT));
        }
        cluster.run(100);

        assertThat(cluster.state().life()).isEqualTo(new EpochState(3, Fuse.INTACT));
        assertThat(cluster.state().incidents()).singleElement().satisfies(incident -> {
            assertThat(incident.epoch()).isEqualTo(2);
            assertThat(incident.cause()).isEqualTo("Unreachable cart-1");
            assertThat(incident.notifiedMembers()).isEqualTo(2);
        });
    }

    @Test
    void restartedOperatorKeepsAnIntactEpochWhileItsAgentsReconnect() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(3);
        cluster.attach(0, groupReport(7, 4, FuseState.INTACT));
        cluster.run(1_000);
        assertThat(cluster.pushes).allMatch(push -> push.message().hasReadiness());
        cluster.attach(1, groupReport(7, 4, FuseState.INTACT));
        cluster.attach(2, groupReport(7, 4, FuseState.INTACT));
        cluster.run(1_000);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(7, Fuse.INTACT));
        cluster.pod(3, true, false);
        cluster.attach(3);
        cluster.run(10);
        assertThat(cluster.rosters(3).get(0).getRevision()).isEqualTo(6);
        assertThat(cluster.rosters(3).get(0).getMembersList())
                .filteredOn(m -> m.getJoinedRevision() == 1)
                .hasSize(3);
    }

    @Test
    void newEpochIsNumberedAboveEveryEpochThatAgentsReport() {
        VirtualCluster cluster = new VirtualCluster().pods(2);
        cluster.attach(0, groupReport(9, 1, FuseState.BURNT));
        cluster.attach(1, groupReport(9, 1, FuseState.BURNT));
        cluster.run(10);
        cluster.run(5_100);
        cluster.run(2_100);
        assertThat(cluster.run(10).epoch()).isEqualTo(10);
    }

    private static List<ReportedFact> facts(VirtualCluster cluster) {
        return cluster.pushes.stream()
                .map(AgentPush::message)
                .filter(OperatorMessage::hasFact)
                .map(OperatorMessage::getFact)
                .toList();
    }

    @Test
    void restartedOperatorIgnoresBurnReportsOfOlderEpochs() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(2, Fuse.INTACT)).pods(3);
        for (int i = 0; i < 3; i++) {
            cluster.attach(
                    i,
                    VirtualCluster.groupReport(2, 1, FuseState.INTACT),
                    VirtualCluster.groupReport(1, 1, FuseState.BURNT));
        }
        cluster.run(100);
        cluster.run(10_000);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(2, Fuse.INTACT));
        assertThat(cluster.state().roster()).hasSize(3);
        assertThat(cluster.state().incidents()).isEmpty();
    }

    @Test
    void lateBurnReportRaisesTheNotifiedCountOfAnEarlierIncident() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.report(0, 1, FuseState.BURNT);
        cluster.report(1, 1, FuseState.BURNT);
        cluster.run(100);
        cluster.run(100);
        cluster.run(3_000);
        cluster.run(100);
        assertThat(cluster.state().epoch()).isEqualTo(2);
        assertThat(cluster.state().incidents().get(0).notifiedMembers()).isEqualTo(1);
        cluster.attach(2, VirtualCluster.groupReport(1, 1, FuseState.BURNT));
        cluster.run(100);
        assertThat(cluster.state().incidents().get(0).notifiedMembers()).isEqualTo(2);
    }

    @Test
    void incidentsNotifiedCountDoesNotDropWhenAMembersPodIsDeleted() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        for (int i = 0; i < 3; i++) {
            cluster.report(i, 1, FuseState.BURNT);
        }
        cluster.run(100);
        assertThat(cluster.state().incidents().get(0).notifiedMembers()).isEqualTo(2);
        cluster.pods.remove(VirtualCluster.uid(2));
        cluster.agentStates.forget(VirtualCluster.uid(2));
        cluster.run(100);
        assertThat(cluster.state().incidents().get(0).notifiedMembers()).isEqualTo(2);
    }

    @Test
    void deletionOfAMembersNodeIsReportedToEveryMember() {
        VirtualCluster cluster = VirtualCluster.intact(3);
        cluster.pushes.clear();
        cluster.nodesGone = Set.of("node1");
        cluster.run(100);
        cluster.run(100);
        assertThat(cluster.pushes)
                .filteredOn(p -> p.message().hasFact())
                .extracting(p -> p.uid() + " " + p.message().getFact().getMember() + " "
                        + p.message().getFact().getKind())
                .containsExactlyInAnyOrder("uid-0 uid-1 NODE_GONE", "uid-1 uid-1 NODE_GONE", "uid-2 uid-1 NODE_GONE");
    }

    /** A node was lost together with the leader; the surviving members report which member failed. */
    @Test
    void newLeaderFormsTheNextEpochWithoutWaitingForFailedMembers() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(4);
        for (int i = 0; i < 3; i++) {
            cluster.attach(i, VirtualCluster.groupReport(7, 1, FuseState.BURNT));
            cluster.accuse(i, 3, 7);
        }
        cluster.run(100);
        cluster.run(1_100);
        cluster.run(2_100);

        assertThat(cluster.state().life()).isEqualTo(new EpochState(8, Fuse.FORMING));
        assertThat(cluster.state().roster()).containsExactly(uid(0), uid(1), uid(2));
    }

    @Test
    void newLeaderDelaysTheNextEpochForAnAgentThatMayStillAttach() {
        VirtualCluster cluster = new VirtualCluster(new EpochState(7, Fuse.INTACT)).pods(4);
        for (int i = 0; i < 3; i++) {
            cluster.attach(i, VirtualCluster.groupReport(7, 1, FuseState.BURNT));
        }
        cluster.run(100);
        cluster.run(10_000);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(7, Fuse.BURNT));

        cluster.run(5_000);
        cluster.run(2_100);
        assertThat(cluster.state().life()).isEqualTo(new EpochState(8, Fuse.FORMING));
    }
}
