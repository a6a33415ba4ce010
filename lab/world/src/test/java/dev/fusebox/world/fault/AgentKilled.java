package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** Only the agent is killed, and is back when the fault ends. A long fault ends its container too. */
public record AgentKilled() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.killAgent(seconds);
    }
}
