package dev.fusebox.world;

import static org.assertj.core.api.Assertions.assertThat;

import dev.fusebox.world.cluster.SimPod;
import org.junit.jupiter.api.Test;

/** Fusebox tells its own cordon from an administrator's, and an application's restarts from another container's. */
class ForeignChangesTest extends Scenario {

    @Test
    void cordonThatAnAdministratorPutInPlaceOfTheTaintOutlastsTheRelease() {
        start("'podAction':'None','nodeAction':'Taint'");
        node.powerOff();
        await(node::isHeld);
        node.setUnschedulable(true);
        world.api.merge(node.path, "{'spec':{'taints':null}}");
        node.powerOn();
        await(() -> !node.isHeld());
        assertThat(node.isUnschedulable()).as(world::timeline).isTrue();
    }

    @Test
    void podWhoseAgentIsInACrashLoopIsEvictedAfterTheAgentsThirdRestart() {
        SimPod pod = start(EVICT).pod(0);
        pod.killAgent(3_600);
        world.api.setCondition(pod.path, "Ready", "False");
        reportBackOff(pod, 2);
        expectAfter(60);
        reportBackOff(pod, 3);
        expectAfter(10, "evicted m0");
    }

    private void reportBackOff(SimPod pod, int restarts) {
        world.api.merge(pod.path + "/status", """
                {'status':{'initContainerStatuses':[{'name':'fusebox-agent','restartCount':%d,
                 'state':{'waiting':{'reason':'CrashLoopBackOff'}},'lastState':{'terminated':{'exitCode':1}}}]}}
                """.formatted(restarts));
    }
}
