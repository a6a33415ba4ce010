package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimGroup;
import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.fault.NodeDrained;
import org.junit.jupiter.api.Test;

/** A node is given back when it is well, and not while a person works on it. */
class NodeReleaseTest extends Scenario {

    private SimGroup hold(String remediation) {
        SimGroup group = start(remediation);
        node.powerOff();
        await(node::isHeld);
        return group;
    }

    @Test
    void remediatedNodeIsReleasedOnlyAfterItIsHealthyAgain() {
        hold(FENCE);
        expectAfter(240, "held n0");
        node.powerOn();
        expectAfter(60, "held n0", "released n0");
    }

    @Test
    void remediatorsOwnTaintDoesNotPreventTheReleaseOfARecoveredNode() {
        hold(FENCE);
        // self-node-remediation removes this taint only when its object is deleted.
        world.api.merge(node.path, "{'spec':{'taints':[{'key':'remediation.medik8s.io/self-node-remediation'}]}}");
        node.powerOn();
        expectAfter(120, "held n0", "released n0");
    }

    @Test
    void nodeStaysCordonedUntilHealthyEvenIfItsGroupIsRecreated() {
        hold(CORDON).recreate();
        expectAfter(240, "held n0");
        node.powerOn();
        expectAfter(60, "held n0", "released n0");
    }

    @Test
    void recoveredNodeStaysCordonedIfItWasDrainedMeanwhile() {
        drainAndPowerOn(hold(CORDON).pod(0));
    }

    @Test
    void lostNodeKeepsItsTaintWhenItIsDrained() {
        new NodeDrained()
                .inject(world, hold("'podAction':'None','nodeAction':'Taint'").pod(0), 60);
        expectAfter(180, "held n0");
        assertThat(node.isHeld()).isTrue();
    }

    @Test
    void recoveredNodeStaysCordonedIfItsTerminatingPodsWereDrained() {
        SimGroup group = hold(CORDON);
        SimPod pod = group.pod(0);
        group.tolerationSeconds = 300;
        await(() -> !pod.isLive());
        drainAndPowerOn(pod);
    }

    @Test
    void recoveredNodeStaysCordonedIfDrainedAfterFuseboxEvictedItsMember() {
        SimPod pod = hold(BOTH).pod(0);
        await(() -> !pod.isLive());
        new NodeDrained().inject(world, pod, 600);
        world.after(30, node::powerOn);
        expectAfter(150, "held n0", "evicted m0");
        assertThat(node.isUnschedulable()).isTrue();
    }

    @Test
    void newLeaderUncordonsARecoveredNodeWhoseOnlyEvictionsWereFuseboxsOwn() {
        world.nodes.subList(3, 20).forEach(unused -> unused.setUnschedulable(true));
        world.addGroup("job", 9, BOTH + ",'minIntervalSeconds':0");
        world.warmUp();
        node.powerOff();
        await(() -> world.referee.actions().size() == 4);
        leader().crash();
        world.after(30, node::powerOn);
        expectAfter(120, "held n0", "evicted m0", "evicted m3", "evicted m6", "released n0");
        assertThat(node.isUnschedulable()).isFalse();
    }

    @Test
    void nodeThatFailsAgainIsReleasedAfterTwiceTheDelayEvenWhileRepairsArePaused() {
        SimGroup group = hold(CORDON + ",'healthyDelaySeconds':60");
        group.editRemediation("'pauseRequests':['an upgrade']");
        node.powerOn();
        world.after(10, node::powerOff);
        world.after(50, node::powerOn);
        expectAfter(160, "held n0");
        expectAfter(20, "held n0", "released n0");
    }

    private void drainAndPowerOn(SimPod pod) {
        new NodeDrained().inject(world, pod, 600);
        world.run(30);
        node.powerOn();
        expectAfter(120, "held n0");
        assertThat(node.isUnschedulable()).isTrue();
    }

    @Test
    void recoveredNodeIsUncordonedDespiteAnEvictionByTheDescheduler() {
        SimPod pod = hold(CORDON).pod(0);
        node.powerOn();
        world.run(15);
        pod.evict();
        world.run(120);
        assertThat(node.isUnschedulable()).as(world::timeline).isFalse();
    }

    @Test
    void newLeaderDoesNotUncordonARecoveredNodeBeforeItsHealthyDelay() {
        hold(CORDON + ",'healthyDelaySeconds':3600");
        node.powerOn();
        world.run(60);
        world.operators.groupsDelayed = true;
        leader().lose(300);
        world.after(30, () -> world.operators.groupsDelayed = false);
        expectAfter(120, "held n0");
    }
}
