package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.operator.worker.RepairWorker;
import dev.fusebox.proto.v1.AgentMessage;
import dev.fusebox.proto.v1.CaseReport;
import dev.fusebox.proto.v1.Evidence;
import dev.fusebox.proto.v1.GroupEpoch;
import dev.fusebox.proto.v1.MemberReport;
import dev.fusebox.proto.v1.VerdictKind;
import dev.fusebox.proto.v1.Vote;
import dev.fusebox.world.cluster.RequestFault;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.fault.ApiServerDown;
import dev.fusebox.world.fault.EvictionsRefused;
import dev.fusebox.world.fault.NodeCutOff;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nothing is done on weak evidence, in a storm, or against the owner's wish. */
class RestraintTest extends Scenario {

    @ParameterizedTest
    @ValueSource(
            strings = {"'mode':'Observe'", "'mode':'DryRun'", "'pauseRequests':['now']", "'maxUnhealthy':'no share'"})
    void specChangeThatForbidsRepairsAppliesBeforeTheWatchDeliversIt(String change) {
        SimGroup group = start(BOTH);
        node.powerOff();
        world.run(8);
        world.operators.groupsDelayed = true;
        group.editRemediation(change);
        expectAfter(240);
    }

    @Test
    void noPodIsRepairedWhenAllMembersTurnUnhealthyAtOnce() {
        start(EVICT).pods().forEach(pod -> pod.setUnhealthy(true));
        expectAfter(300);
    }

    @Test
    void podThatOnlyItsPeersCannotReachIsNotRepaired() {
        start(BOTH + ",'actOnPeersOnly':true").pod(0).setPeersBlocked(true);
        expectAfter(240);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 6})
    void nothingIsRepairedWhenHalfOrMoreOfAGroupsNodesAreCutOff(int count) {
        start(BOTH).pods().subList(0, count).forEach(pod -> new NodeCutOff().inject(world, pod, 240));
        expectAfter(480);
    }

    @Test
    void apiServerOutageDoesNotExpireNodeLeasesOrTriggerRepairs() {
        SimPod pod = start(BOTH).pod(0);
        pod.setPeersBlocked(true);
        world.run(15);
        pod.operatorBlocked = true;
        new ApiServerDown().inject(world, pod, 400);
        expectAfter(540);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void forgedVotesFromFewerThanAQuorumCauseNoRepair(int liars) {
        SimGroup group = start(BOTH);
        node.kubeletSilent = true;
        group.pod(0).operatorBlocked = true;
        List<SimPod> lying = group.pods().subList(1, 1 + liars);
        world.everySecond(() -> lying.forEach(RestraintTest::accuseFirstPod));
        expectAfter(240);
        assertThat(world.operators.events).as(world::timeline).containsAnyOf("MemberUnreachable", "MemberSuspected");
    }

    @Test
    void noPodIsRepairedWhenAllMembersOnASingleNodeTurnUnhealthy() {
        world.nodes.subList(1, 20).forEach(unused -> unused.setUnschedulable(true));
        noPodIsRepairedWhenAllMembersTurnUnhealthyAtOnce();
    }

    @Test
    void podThatOptsOutJustBeforeItsDeletionIsNotDeleted() {
        SimPod pod = start("'podAction':'Delete'").pod(0);
        world.operators.requestFaults = () -> {
            if (world.operators.requests.getLast().equals("DELETE " + pod.path)) {
                world.api.merge(pod.path, "{'metadata':{'labels':{'fusebox.dev/exclude-from-remediation':'true'}}}");
            }
            return RequestFault.NONE;
        };
        pod.setUnhealthy(true);
        expectAfter(90);
        assertThat(world.api.model.stored(pod.path).toString()).contains("DisruptionTarget");
    }

    @Test
    void podRecreatedUnderTheFailedPodsNameIsNotRestarted() {
        SimPod pod = start(RESTART).pod(0);
        world.operators.requestFaults = () -> {
            if (world.operators.requests.getLast().equals("GET " + pod.path)) {
                world.api.store(
                        pod.path,
                        world.api.model.stored(pod.path).toString().replace("\"uid\":\"m0\"", "\"uid\":\"m99\""));
            }
            return RequestFault.NONE;
        };
        pod.setUnhealthy(true);
        expectAfter(60);
        assertThat(world.operators.requests).contains("GET " + pod.path);
    }

    @Test
    void repairWorkerThatStalledPastItsDeadlineSendsNoRestartOrder() {
        SimPod pod = start(RESTART).pod(0);
        world.operators.requestFaults = () -> {
            if (world.operators.requests.getLast().startsWith("PATCH")) {
                leader().pause(RepairWorker.PLAN_SECONDS);
                pod.setUnhealthy(false);
            }
            return RequestFault.NONE;
        };
        pod.setUnhealthy(true);
        expectAfter(90);
        assertThat(world.operators.requests).noneMatch(request -> request.startsWith("ORDER"));
    }

    private static void accuseFirstPod(SimPod liar) {
        GroupEpoch.Builder epoch = GroupEpoch.newBuilder().setGroup("job/job").setEpoch(1);
        Evidence.Builder vote = Evidence.newBuilder()
                .setGroupEpoch(epoch)
                .setObserver(liar.name)
                .setSubject("m0")
                .setVote(Vote.newBuilder().setWeight(1));
        MemberReport.Builder verdict = MemberReport.newBuilder()
                .setGroupEpoch(epoch)
                .setSubject("m0")
                .setState(MemberReport.State.FAILED)
                .setVerdict(VerdictKind.UNREACHABLE)
                .setVotes(5)
                .setObservers(5);
        CaseReport.Builder probe = CaseReport.newBuilder().setSubject("m0").setForMilliseconds(60_000);
        liar.forge(AgentMessage.newBuilder().setEvidence(vote).build());
        liar.forge(AgentMessage.newBuilder().setMember(verdict).build());
        liar.forge(AgentMessage.newBuilder().setProbed(probe).build());
    }

    @Test
    void newLeaderDoesNotReplaceTheSurvivingPodsOfAnOldBurn() {
        SimGroup group = start("'podAction':'None'");
        group.edit("'fate':'RestartPods','minMembers':6");
        new EvictionsRefused().inject(world, group.pod(0), 200);
        node.powerOff();
        world.run(300);
        leader().crash();
        expectAfter(200);
    }

    @Test
    void newLeaderFinishesReplacingTheSurvivingPodsOfARecentBurn() {
        SimGroup group = start("'podAction':'None'");
        List<SimPod> survivors = group.pods().subList(1, 6);
        group.edit("'fate':'RestartPods'");
        node.powerOff();
        await(() -> group.status().path("fuse").asText().equals("Burnt"));
        leader().crash();
        world.run(120);
        assertThat(survivors).as(world::timeline).noneMatch(SimPod::isLive);
    }

    @Test
    void dryRunTriesAnEvictionOnceAndEvictsOnlyAfterSwitchingToEnforce() {
        SimGroup group = start(EVICT + ",'mode':'DryRun'");
        group.pod(0).setUnhealthy(true);
        expectAfter(300);
        assertThat(world.operators.events).containsOnlyOnce("DryRunAction");
        assertThat(world.operators.requests)
                .filteredOn(request -> request.contains("/eviction"))
                .hasSize(1);
        group.editRemediation("'mode':'Enforce'");
        expectAfter(10, "evicted m0");
    }

    @Test
    void statusReportsTooFewAgentsWhenThreeOfSevenCannotReachTheOperator() {
        SimGroup group = start(EVICT);
        // Three of seven are missing: too many to act, and too few for a storm.
        group.replicas++;
        await(group::isWhole);
        group.pods().subList(0, 3).forEach(pod -> pod.operatorBlocked = true);
        world.run(60);
        assertThat(group.reason("RemediationAllowed")).isEqualTo("TooFewAgents");
    }
}
