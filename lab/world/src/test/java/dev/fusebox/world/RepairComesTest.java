package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.RequestFault;
import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;
import dev.fusebox.world.fault.AgentsLoseOperator;
import dev.fusebox.world.fault.EvictionsRefused;
import dev.fusebox.world.fault.OwnerPauses;
import org.junit.jupiter.api.Test;

/** A repair that may be made is made, whatever delayed it. */
class RepairComesTest extends Scenario {

    @Test
    void unhealthyPodIsEvictedAfterAFiveMinuteRepairPauseEnds() {
        afterAPause(300);
    }

    @Test
    void unhealthyPodIsEvictedAfterAFifteenMinuteRepairPauseEnds() {
        afterAPause(900);
    }

    private void afterAPause(int seconds) {
        SimGroup group = start(EVICT);
        new OwnerPauses().inject(world, group.pod(0), seconds);
        group.pod(0).setUnhealthy(true);
        expectAfter(seconds + 60, "evicted m0");
    }

    @Test
    void unhealthyPodIsEvictedOnceADisruptionBudgetStopsRefusing() {
        SimGroup group = start(EVICT);
        new EvictionsRefused().inject(world, group.pod(0), 700);
        group.pod(0).setUnhealthy(true);
        expectAfter(760, "evicted m0");
    }

    @Test
    void podOnALostNodeIsEvictedAfterTheAgentsReconnectToTheOperator() {
        SimGroup group = start(EVICT);
        node.powerOff();
        world.run(5);
        new AgentsLoseOperator().inject(world, group.pod(0), 40);
        expectAfter(400, "evicted m0");
    }

    @Test
    void twoNodesLostOneAfterTheOtherAreBothCordoned() {
        start(CORDON);
        world.nodes.subList(0, 6).forEach(used -> used.setUnschedulable(true));
        world.addGroup("other", 4, CORDON).tolerationSeconds = Integer.MAX_VALUE;
        world.warmUp();
        world.nodes.forEach(each -> each.setUnschedulable(false));
        node.powerOff();
        world.run(12);
        world.nodes.get(6).powerOff();
        expectAfter(700, "held n0", "held n6");
    }

    @Test
    void lostNodeIsCordonedEvenIfTheLeaderWasLostWithIt() {
        start(CORDON);
        leader().lose(300);
        node.powerOff();
        expectAfter(120, "held n0");
    }

    @Test
    void newLeaderCordonsALostNodeLongAfterThePreviousRepair() {
        start(CORDON);
        node.powerOff();
        await(node::isHeld);
        node.powerOn();
        world.run(900);
        leader().lose(300);
        world.run(30);
        world.nodes.get(1).powerOff();
        expectAfter(120, "held n0", "released n0", "held n1");
    }

    @Test
    void fourthUnhealthyPodOfOneOwnerIsStillEvicted() {
        SimGroup group = start(EVICT);
        for (int i = 0; i < 3; i++) {
            SimPod pod = group.pod(0);
            pod.setUnhealthy(true);
            await(() -> !pod.isLive() && group.isWhole());
        }
        group.pod(0).setUnhealthy(true);
        expectAfter(120, "evicted m0", "evicted m1", "evicted m2", "evicted m3");
    }

    @Test
    void lostNodeIsCordonedEvenIfItAlsoHostsAGroupOfTwo() {
        start(CORDON);
        world.addGroup("pair", 2, "'podAction':'None'").tolerationSeconds = Integer.MAX_VALUE;
        world.warmUp();
        node.powerOff();
        expectAfter(120, "held n0");
    }

    @Test
    void restartActionFallsBackToEvictionWhenThePodsNodeIsLost() {
        start(RESTART);
        node.powerOff();
        expectAfter(120, "evicted m0");
    }

    @Test
    void restartActionFallsBackToEvictionWhenTheKubeletIsSilent() {
        SimGroup group = start(RESTART);
        node.kubeletSilent = true;
        group.pod(0).setUnhealthy(true);
        expectAfter(120, "evicted m0");
    }

    @Test
    void frozenPodIsEvictedEvenIfAnotherPodsCrashBurntTheFuseFirst() {
        SimGroup group = start(EVICT + ",'actOnPeersOnly':true");
        group.pod(0).setFrozen(true);
        world.after(0.5, group.pod(1)::crash);
        expectAfter(90, "evicted m0");
    }

    @Test
    void podInACrashLoopIsEventuallyEvicted() {
        SimGroup group = start(EVICT);
        node.crashesApplications = true;
        group.pod(0).crash();
        expectAfter(600, "evicted m0");
    }

    @Test
    void lostNodeIsRemediatedOnceTheMissingTemplateIsCreated() {
        start(FENCE);
        String template = world.api.model.stored(World.TEMPLATE).toString();
        world.api.remove(World.TEMPLATE);
        node.powerOff();
        world.run(400);
        world.api.store(World.TEMPLATE, template);
        expectAfter(120, "held n0");
    }

    @Test
    void unhealthyPodIsEvictedWhileAnotherGroupsAgentsCannotReachTheOperator() {
        SimGroup group = start(EVICT);
        SimGroup other = world.addGroup("other", 8, "'podAction':'None'");
        await(() -> !other.pods().isEmpty());
        other.pods().forEach(pod -> pod.operatorBlocked = true);
        group.pod(0).setUnhealthy(true);
        expectAfter(120, "evicted m0");
    }

    @Test
    void podOnALostNodeIsEvictedEvenAfterItsVotersWereReplaced() {
        SimGroup group = start(EVICT);
        node.powerOff();
        world.run(10);
        group.pods().subList(1, 3).forEach(SimPod::evict);
        expectAfter(120, "evicted m0");
    }

    @Test
    void restartOrdersAreStillObeyedAfterAReinstall() {
        SimGroup group = start(RESTART);
        leader().crash();
        world.run(90);
        group.pod(0).setUnhealthy(true);
        expectAfter(60, "restarted m0");
        world.operators.reinstall();
        world.run(90);
        group.pod(0).setUnhealthy(true);
        world.run(60);
        assertThat(world.referee.actions()).as(world::timeline).containsExactly("restarted m0", "restarted m0");
    }

    @Test
    void evictionIsNotDelayedLongByOneFailedReadOfTheLeaderLease() {
        SimGroup group = start(EVICT);
        failOnce("/leases/fusebox-operator", RequestFault.SERVER_ERROR);
        group.pod(0).setUnhealthy(true);
        expectAfter(45, "evicted m0");
    }

    @Test
    void cordonWhoseReplyWasLostIsReportedDoneWhileAnotherGroupIsRepaired() {
        SimGroup group = start(CORDON);
        SimGroup other = world.addGroup("other", 4, EVICT);
        world.warmUp();
        failOnce("PATCH /api/v1/nodes/", RequestFault.REPLY_LOST);
        other.editRemediation("'patienceSeconds':0");
        world.nodes.get(5).powerOff();
        await(world.nodes.get(5)::isHeld);
        other.pod(0).setUnhealthy(true);
        expectAfter(60, "held n5", "evicted m6");
        assertThat(group.status().at("/lastAction/result").asText())
                .as(world::timeline)
                .isEqualTo("Done");
    }

    @Test
    void lostNodeIsRemediatedEvenIfItsPodsAreAlreadyTerminating() {
        SimGroup group = start(FENCE);
        group.tolerationSeconds = 300;
        new OwnerPauses().inject(world, group.pod(0), 400);
        node.powerOff();
        expectAfter(420, "held n0");
    }

    @Test
    void frozenPodIsEvictedEvenIfTheLeaderWasLostAtTheSameTime() {
        SimGroup group = start(EVICT + ",'actOnPeersOnly':true");
        leader().lose(300);
        group.pod(0).setFrozen(true);
        expectAfter(120, "evicted m0");
    }

    @Test
    void podIsEvictedButNoNodeCordonedWhenEveryNodeIsAControlPlane() {
        world.nodes.forEach(each ->
                world.api.merge(each.path, "{'metadata':{'labels':{'node-role.kubernetes.io/control-plane':''}}}"));
        start(BOTH);
        node.powerOff();
        expectAfter(120, "evicted m0");
    }

    @Test
    void forbiddenEvictionReportsRightsMissingAndRunsOncePermitted() {
        SimGroup group = start(RESTART);
        world.api.forbidden.add("/eviction");
        node.powerOff();
        expectAfter(120);
        assertThat(group.reason("RemediationAllowed")).isEqualTo("RightsMissing");
        assertThat(group.reason("Stalled")).isEqualTo("NotStalled");
        world.api.forbidden.clear();
        expectAfter(40, "evicted m0");
    }

    @Test
    void cordonWaitsUntilAnotherOperatorsLeaseOnTheNodeExpires() {
        String lock = "/apis/coordination.k8s.io/v1/namespaces/medik8s-leases/leases/node-n0";
        SimGroup group = start(CORDON);
        world.api.store("/api/v1/namespaces/medik8s-leases", "{'metadata':{}}");
        world.api.store(lock, "{'metadata':{},'spec':{'holderIdentity':'other','renewTime':'" + world.wall() + "'}}");
        node.powerOff();
        expectAfter(100);
        assertThat(group.reason("RemediationAllowed")).isEqualTo("NodeLeaseHeldByOther");
        expectAfter(60, "held n0");
        assertThat(world.api.has(lock)).isFalse();
    }

    @Test
    void podFailureOnANodeWithAConfiguredConditionCordonsItUntilTheConditionClears() {
        SimGroup group = start(RESTART + ",'nodeAction':'Cordon','nodeConditions':[{'type':'GpuXidError'}]");
        world.api.setCondition(node.path, "GpuXidError", "True");
        expectAfter(60);
        group.pod(0).setUnhealthy(true);
        world.run(200);
        assertThat(world.referee.actions()).as(world::timeline).containsExactly("held n0", "evicted m0");
        world.api.setCondition(node.path, "GpuXidError", "False");
        world.run(40);
        assertThat(node.isHeld()).isFalse();
    }

    private void failOnce(String request, RequestFault fault) {
        world.operators.requestFaults = () -> {
            String last = world.operators.requests.getLast();
            if (!last.contains(request) || last.contains("dryRun")) {
                return RequestFault.NONE;
            }
            world.operators.requestFaults = () -> RequestFault.NONE;
            return fault;
        };
    }

    @Test
    void podWithAnUnhealthyDeviceStaysUntilItFailsAndIsThenEvictedInsteadOfRestarted() {
        SimGroup group = start(RESTART);
        group.pod(0).unhealthyDevice = true;
        expectAfter(120);
        group.pod(0).setUnhealthy(true);
        expectAfter(60, "evicted m0");
    }
}
