package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** Only the agent is killed, and its kubelet starts it again when the fault ends. */
public record AgentKilled() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.killAgent(seconds);
    }
}
