package dev.fusebox.world.fault;

import dev.fusebox.world.cluster.SimPod;
import dev.fusebox.world.cluster.World;

/** Only the agent stands still, and the application goes on. */
public record AgentStopped() implements Fault {
    @Override
    public void inject(World world, SimPod pod, double seconds) {
        pod.setAgentStopped(true);
        world.after(seconds, () -> pod.setAgentStopped(false));
    }
}
